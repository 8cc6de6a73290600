kind: Stream
metadata: {name: requests}
---
kind: Pipeline
metadata: {name: agent}
spec:
  input: requests
  triggers: [request.made]
  returns: [think.answer]
  stages:
    - name: think
      uses: [act.chat]
      outputs: [{name: tool, optional: true}, {name: costly, optional: true}, {name: answer, optional: true}]
    - {name: approval, dependencies: [think.costly], await: {types: [tool.approved], timeout: 1d}}
    - name: act
      after: [approval]
      dependencies: [think.tool]
      outputs: [{name: chat, optional: true}]
      repeat: {with: chat, from: think, max: 500}
