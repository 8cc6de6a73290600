import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.transaction.KafkaTransactionManager;

/**
 * Declares the topic spring-copies, and copies the topic spring to it in transactions. The listener
 * fails every fifth time, after its writes. Argument: brokers.
 */
@EnableKafka
public class SpringCopy {
    private final Map<String, Object> settings;
    private final KafkaTemplate<String, String> template;
    private int round;

    SpringCopy(String brokers) {
        settings = Map.of("bootstrap.servers", brokers, "auto.offset.reset", "earliest");
        var producers =
                new DefaultKafkaProducerFactory<>(
                        settings, new StringSerializer(), new StringSerializer());
        producers.setTransactionIdPrefix("spring-");
        template = new KafkaTemplate<>(producers);
    }

    public static void main(String[] args) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean(SpringCopy.class, () -> new SpringCopy(args[0]));
            context.refresh();
            IO.readln();
        }
    }

    @Bean
    KafkaAdmin admin() {
        return new KafkaAdmin(settings);
    }

    @Bean
    NewTopic copies() {
        return TopicBuilder.name("spring-copies").partitions(6).build();
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
        var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
        containers.setConsumerFactory(
                new DefaultKafkaConsumerFactory<>(
                        settings, new StringDeserializer(), new StringDeserializer()));
        containers
                .getContainerProperties()
                .setKafkaAwareTransactionManager(
                        new KafkaTransactionManager<>(template.getProducerFactory()));
        return containers;
    }

    @KafkaListener(id = "spring", topics = "spring", batch = "true")
    void copy(List<ConsumerRecord<String, String>> records) {
        records.forEach(r -> template.send("spring-copies", r.partition(), r.key(), r.value()));
        if (round++ % 5 == 0) {
            template.flush();
            throw new IllegalStateException("a planned rollback");
        }
    }
}
