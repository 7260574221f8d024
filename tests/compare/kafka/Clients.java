import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/**
 * Kafka's own clients for one site, in one JVM. Reads one command per line, `VERB TOPIC key=value…`, and prints one
 * event per line. Keys that start with a colon are arguments; the others are Kafka settings.
 */
public class Clients {
  /** `send` may block, so each producer has a thread. */
  record Sender(KafkaProducer<String, String> producer, int partitions, ExecutorService thread) {}

  static final Map<String, Sender> senders = new HashMap<>();

  public static void main(String[] none) throws Exception {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var words = line.split(" ");
      var arguments = new HashMap<String, String>();
      var settings = new HashMap<String, Object>();
      for (var word : Arrays.copyOfRange(words, 2, words.length)) {
        var pair = word.split("=", 2);
        if (word.startsWith(":")) arguments.put(pair[0].substring(1), pair[1]);
        else settings.put(pair[0], pair[1]);
      }
      try {
        switch (words[0]) {
          case "producer" -> openProducer(words[1], arguments.get("name"), settings);
          case "send" -> send(words[1], arguments);
          case "consumer" -> new Thread(() -> consume(words[1], arguments.get("name"), settings)).start();
          default -> administer(words[0], words[1], arguments, settings);
        }
      } catch (Exception error) {
        print("failed", line, error);
      }
      print("done");
    }
    System.exit(0);
  }

  static void openProducer(String topic, String name, Map<String, Object> settings) {
    var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    senders.put(name, new Sender(producer, producer.partitionsFor(topic).size(), Executors.newSingleThreadExecutor()));
  }

  static void send(String topic, Map<String, String> arguments) {
    var sender = senders.get(arguments.get("name"));
    int id = Integer.parseInt(arguments.get("id"));
    var value = " ".repeat(Integer.parseInt(arguments.get("size")));
    var record = new ProducerRecord<>(topic, id % sender.partitions, "record-" + id + ";", value);
    Callback report = (metadata, error) -> print("ended", id, error == null ? "OK" : nameOf(error));
    sender.thread.execute(() -> sender.producer.send(record, report));
  }

  /** A TimeoutException comes either from the broker or from delivery.timeout.ms. */
  static String nameOf(Exception error) {
    if (String.valueOf(error.getMessage()).startsWith("Expiring")) return "Expired";
    return error.getClass().getSimpleName().replace("Exception", "");
  }

  /** With a group, the consumer commits after each poll. */
  static void consume(String topic, String name, Map<String, Object> settings) {
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    boolean hasGroup = settings.containsKey("group.id");
    if (hasGroup) consumer.subscribe(List.of(topic));
    else consumer.assign(List.of(new TopicPartition(topic, 0)));
    while (true) {
      try {
        var records = consumer.poll(Duration.ofSeconds(1));
        var ids = new ArrayList<String>();
        for (var record : records) ids.add(record.key().replaceAll("\\D", ""));
        for (var id : ids) print("read", id, name);
        if (!hasGroup || ids.isEmpty()) continue;
        consumer.commitSync();
        for (var id : ids) print("committed", id, "group");
      } catch (KafkaException error) {
        System.err.println(error);
      }
    }
  }

  static void administer(String verb, String topic, Map<String, String> arguments, Map<String, Object> settings)
      throws Exception {
    var bootstrap = settings.containsKey("bootstrap.controllers") ? "bootstrap.controllers" : "bootstrap.servers";
    try (var admin = Admin.create(Map.of(bootstrap, settings.remove(bootstrap)))) {
      var configs = new HashMap<String, String>();
      settings.forEach((key, value) -> configs.put(key, (String) value));
      switch (verb) {
        case "create" -> admin.createTopics(List.of(newTopic(topic, arguments).configs(configs))).all().get();
        case "elect" -> admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition(topic, 0))).partitions().get();
        default -> {
          var changes = new ArrayList<AlterConfigOp>();
          configs.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
          admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes)).all().get();
        }
      }
    }
  }

  static NewTopic newTopic(String topic, Map<String, String> arguments) {
    if (arguments.containsKey("replicas"))
      return new NewTopic(topic, Map.of(0, Arrays.stream(arguments.get("replicas").split(",")).map(Integer::valueOf).toList()));
    return new NewTopic(topic, Optional.empty(), Optional.ofNullable(arguments.get("factor")).map(Short::valueOf));
  }

  static void print(Object... words) {
    System.out.println(String.join(" ", Arrays.stream(words).map(String::valueOf).toList()));
  }
}
