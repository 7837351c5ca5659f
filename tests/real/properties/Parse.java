import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/** Parses each file that the arguments name as a Kafka broker does, and prints one JSON object for each. */
public final class Parse {
    private static final Map<String, Type> TYPES = Map.ofEntries(
            Map.entry("process.roles", Type.LIST),
            Map.entry("log.cleanup.policy", Type.LIST),
            Map.entry("controller.quorum.voters", Type.LIST),
            Map.entry("log.dirs", Type.LIST),
            Map.entry("num.partitions", Type.INT),
            Map.entry("default.replication.factor", Type.INT),
            Map.entry("min.insync.replicas", Type.INT),
            Map.entry("node.id", Type.INT),
            Map.entry("log.retention.hours", Type.INT),
            Map.entry("replica.lag.time.max.ms", Type.LONG),
            Map.entry("log.retention.ms", Type.LONG),
            Map.entry("log.retention.bytes", Type.LONG),
            Map.entry("unclean.leader.election.enable", Type.BOOLEAN),
            Map.entry("broker.rack", Type.STRING));

    public static void main(String[] paths) throws IOException {
        for (String path : paths) {
            Properties properties = load(path);
            Map<String, Object> answer = new TreeMap<>();
            answer.put("properties", properties == null ? null : new TreeMap<>(properties));
            answer.put("typed", properties == null ? Map.of() : typed(properties));
            System.out.println(json(answer));
        }
    }

    /** Returns null if the file contains a malformed Unicode escape. */
    private static Properties load(String path) throws IOException {
        try {
            return Utils.loadProps(path);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    /** Maps a key to null if Kafka refuses its value. */
    private static Map<String, Object> typed(Properties properties) {
        Map<String, Object> values = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (!TYPES.containsKey(key)) {
                continue;
            }
            try {
                values.put(key, ConfigDef.parseType(key, properties.getProperty(key), TYPES.get(key)));
            } catch (ConfigException refused) {
                values.put(key, null);
            }
        }
        return values;
    }

    private static String json(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Parse::json).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof String text) {
            return text.chars().mapToObj(unit -> String.format("\\u%04x", unit))
                    .collect(Collectors.joining("", "\"", "\""));
        }
        return String.valueOf(value);
    }
}
