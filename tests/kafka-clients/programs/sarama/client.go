// Sarama in the roles that ClientTrial describes. This version has no transactions.
package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"time"

	"github.com/Shopify/sarama"
)

var codecs = map[string]sarama.CompressionCodec{
	"none":   sarama.CompressionNone,
	"gzip":   sarama.CompressionGZIP,
	"snappy": sarama.CompressionSnappy,
	"lz4":    sarama.CompressionLZ4,
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func settings() *sarama.Config {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Metadata.Retry.Max = 200
	config.Producer.Retry.Max = 600
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	// Without a retention Sarama sends OffsetCommit v1, which Kafka 4 has removed.
	config.Consumer.Offsets.Retention = time.Hour
	return config
}

func produce(brokers []string, topic string) {
	producers := map[string]sarama.SyncProducer{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var partition int32
		var codec, key, value string
		_, err := fmt.Sscan(lines.Text(), &partition, &codec, &key, &value)
		check(err)
		if producers[codec] == nil {
			config := settings()
			config.Producer.Compression = codecs[codec]
			producers[codec], err = sarama.NewSyncProducer(brokers, config)
			check(err)
		}
		_, _, err = producers[codec].SendMessage(&sarama.ProducerMessage{
			Topic:     topic,
			Partition: partition,
			Key:       sarama.StringEncoder(key),
			Value:     sarama.StringEncoder(value),
			Headers:   []sarama.RecordHeader{{Key: []byte("codec"), Value: []byte(codec)}},
		})
		check(err)
	}
}

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for r := range claim.Messages() {
		fmt.Printf("record %s %d %d %s %s %s=%s\n",
			r.Topic, r.Partition, r.Offset, r.Key, r.Value, r.Headers[0].Key, r.Headers[0].Value)
		session.MarkMessage(r, "")
	}
	return nil
}

func consume(brokers []string, topics []string) {
	group, err := sarama.NewConsumerGroup(brokers, topics[0], settings())
	check(err)
	running, stop := context.WithCancel(context.Background())
	go func() {
		io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	for running.Err() == nil {
		if err := group.Consume(running, topics, printer{}); err != nil {
			// This version keeps the address of a dead coordinator.
			log.Print("starting over: ", err)
			group.Close()
			time.Sleep(time.Second)
			group, err = sarama.NewConsumerGroup(brokers, topics[0], settings())
			check(err)
		}
	}
	check(group.Close())
}

func main() {
	sarama.Logger = log.Default()
	role, brokers, topics := os.Args[1], strings.Split(os.Args[2], ","), os.Args[3:]
	if role == "produce" {
		produce(brokers, topics[0])
	} else {
		consume(brokers, topics)
	}
}
