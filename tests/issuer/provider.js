// An OpenID Connect provider on a free loopback port. It prints its address, and ends when its
// standard input does. Each client is named after the algorithm of its access tokens.
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import process from "node:process";
import Provider from "oidc-provider";

function newKey(type, options) {
  return generateKeyPairSync(type, options).privateKey.export({ format: "jwk" });
}

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;

const provider = new Provider(issuer, {
  clients: ["RS256", "PS256", "ES256", "opaque"].map((name) => ({
    client_id: name,
    client_secret: process.env.CLIENT_SECRET,
    token_endpoint_auth_method: "client_secret_post",
    grant_types: ["client_credentials"],
    redirect_uris: [],
    response_types: [],
  })),
  jwks: { keys: [newKey("rsa", { modulusLength: 2048 }), newKey("ec", { namedCurve: "P-256" })] },
  ttl: { ClientCredentials: 600 },
  features: {
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    resourceIndicators: {
      getResourceServerInfo: (_context, resource, client) => ({
        audience: resource.replace("urn:", ""),
        scope: "read write",
        accessTokenFormat: client.clientId === "opaque" ? "opaque" : "jwt",
        jwt: { sign: { alg: client.clientId } },
      }),
    },
  },
});

server.on("request", provider.callback());
process.stdin.on("end", () => process.exit()).resume();
process.stdout.write(`issuer: ${issuer}\n`);
