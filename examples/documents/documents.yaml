kind: Stream
metadata: {name: uploads}
---
kind: Stream
metadata: {name: texts}
---
kind: Stream
metadata: {name: thumbnails}
---
kind: Stream
metadata: {name: catalog}
---
kind: Pipeline
metadata: {name: documents}
spec:
  input: uploads
  triggers: [document.uploaded]
  maxParallel: 4
  stages:
    - name: text
      outputs: [{name: plain, stream: texts}]
    - name: thumbnail
      timeout: 1m
      outputs: [{name: image, stream: thumbnails}]
    - name: index
      dependencies: [text.plain, thumbnail.image]
      outputs: [{name: entry, stream: catalog}]
