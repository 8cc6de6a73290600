// The workflow that Restate runs in the benchmark. Takes its port.
import { createServer } from "node:http2";
import { createEndpointHandler, workflow } from "@restatedev/restate-sdk";

// The SDK calls this, which Node.js has only from version 22 on.
Promise.withResolvers ??= () => {
  const parts = {};
  parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return parts;
};

const steps = workflow({
  name: "steps",
  handlers: {
    async run(context, input) {
      const a = await context.run("a", () => input);
      const b = await context.run("b", () => a);
      return await context.run("c", () => b);
    },
  },
});

// The SDK's own server would listen on all interfaces.
createServer(createEndpointHandler({ services: [steps] })).listen(Number(process.argv[2]), "127.0.0.1");
