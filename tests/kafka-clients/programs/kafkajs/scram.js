// Signs in with SCRAM, and sends the words of each input line at once with one idempotent producer.
import console from "node:console";
import process from "node:process";
import { createInterface } from "node:readline";
import kafkajs from "kafkajs";

const { Kafka, Partitioners, logLevel } = kafkajs;
const [broker, topic, mechanism, username, password] = process.argv.slice(2);
const retry = { retries: 100, maxRetryTime: 1000 };
const kafka = new Kafka({
  brokers: [broker],
  sasl: { mechanism, username, password },
  logLevel: logLevel.WARN,
  connectionTimeout: 30_000,
  authenticationTimeout: 60_000,
  retry,
});
const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner, retry });

await producer.connect();
for await (const line of createInterface({ input: process.stdin })) {
  await Promise.all(line.split(" ").map((value) => producer.send({ topic, messages: [{ value }] })));
  console.log(`sent ${line}`);
}
await producer.disconnect();
