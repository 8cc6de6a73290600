// KafkaJS in the roles that ClientTrial describes.
import console from "node:console";
import { once } from "node:events";
import process from "node:process";
import { setTimeout } from "node:timers/promises";
import kafkajs from "kafkajs";

const { CompressionTypes, Kafka, Partitioners, logLevel } = kafkajs;
const [role, brokers, topic, copies] = process.argv.slice(2);
const CODECS = { none: CompressionTypes.None, gzip: CompressionTypes.GZIP };

// By default KafkaJS gives up after five tries, and waits one second for a connection.
const retry = { retries: 100, maxRetryTime: 1000 };
const kafka = new Kafka({ brokers: brokers.split(","), logLevel: logLevel.WARN, connectionTimeout: 30_000, retry });

async function connectProducer(transactionalId) {
  const createPartitioner = Partitioners.DefaultPartitioner;
  const producer = kafka.producer({ idempotent: true, transactionalId, createPartitioner, retry });
  await producer.connect();
  return producer;
}

async function connectConsumer(groupId, topics) {
  // A consumer spends all its tries on a dead coordinator. Then it restarts, and finds the new one.
  const consumer = kafka.consumer({ groupId, heartbeatInterval: 500, maxWaitTimeInMs: 500, retry: { retries: 2 } });
  await consumer.connect();
  await consumer.subscribe({ topics, fromBeginning: true });
  return consumer;
}

const endOfInput = () => once(process.stdin.resume(), "end");

async function produce() {
  const producer = await connectProducer();
  let rest = "";
  for await (const chunk of process.stdin) {
    const lines = (rest + chunk).split("\n");
    rest = lines.pop();
    const batches = {};
    for (const [partition, codec, key, value] of lines.map((line) => line.split(" "))) {
      batches[partition] ??= { topic, compression: CODECS[codec], messages: [] };
      batches[partition].messages.push({ partition: Number(partition), key, value, headers: { codec } });
    }
    for (const batch of Object.values(batches)) await producer.send(batch);
  }
  await producer.disconnect();
}

async function consume() {
  const consumer = await connectConsumer(topic, [topic, copies]);
  await consumer.run({
    eachMessage: async ({ topic, partition, message: { offset, key, value, headers } }) =>
      console.log(`record ${topic} ${partition} ${offset} ${key} ${value} codec=${headers.codec}`),
  });
  await endOfInput();
  await consumer.disconnect();
}

async function begin(producer, batch) {
  const { partition } = batch;
  const transaction = await producer.transaction();
  const messages = batch.messages.map(({ key, value, headers }) => ({ partition, key, value, headers }));
  await transaction.send({ topic: copies, messages });
  const partitions = [{ partition, offset: String(Number(batch.lastOffset()) + 1) }];
  await transaction.sendOffsets({ consumerGroupId: copies, topics: [{ topic, partitions }] });
  return transaction;
}

/** Copies from the committed offsets on, until the input ends or a transaction fails. */
async function copyUntil(ended) {
  const producer = await connectProducer(copies);
  let consumer;
  try {
    // The first transaction fences the previous producer, which settles the committed offsets.
    await (await producer.transaction()).abort();
    consumer = await connectConsumer(copies, [topic]);
    let round = 0;
    let work = Promise.resolve();
    const copyBatch = async (batch) => {
      if (round++ % 3 === 0) await (await begin(producer, batch)).abort();
      await (await begin(producer, batch)).commit();
    };
    await new Promise((resolve, reject) => {
      // After a failure the chain stays rejected, so no later batch is copied and the consumer crashes.
      const eachBatch = ({ batch }) => (work = work.then(() => copyBatch(batch)));
      // The consumer must stop itself: KafkaJS 2.2.4 spins forever if it is stopped while its list of brokers changes.
      consumer.on(consumer.events.CRASH, ({ payload }) => reject(payload.error));
      consumer.run({ autoCommit: false, eachBatch }).then(() => ended).then(resolve, reject);
    });
  } finally {
    await consumer?.disconnect();
    await producer.disconnect();
  }
}

// KafkaJS fails a transaction whose coordinator is gone, so the program starts over.
async function copy() {
  const ended = endOfInput();
  for (;;) {
    try {
      return await copyUntil(ended);
    } catch (error) {
      console.error(`starting over: ${error.stack}`);
      await setTimeout(500);
    }
  }
}

await { produce, consume, copy }[role]();
