import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ListAddressResolver;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A publisher with confirms. The library recovers its connection and its channel. */
final class Rabbit implements Probe.Request {
  private static final int QUEUES = 3;
  private final ConcurrentSkipListMap<Long, CompletableFuture<?>> unconfirmed = new ConcurrentSkipListMap<>();
  private final Channel channel;
  private int turn;

  Rabbit(Probe.Fleet fleet, int client) throws IOException, TimeoutException {
    var factory = new ConnectionFactory();
    fleet.optionMillis("requestedHeartbeat").map(ms -> ms / 1000).ifPresent(factory::setRequestedHeartbeat);
    fleet.optionMillis("connectionTimeout").ifPresent(factory::setConnectionTimeout);
    fleet.optionMillis("networkRecoveryInterval").ifPresent(factory::setNetworkRecoveryInterval);
    // The first connections are spread evenly. Later, the library chooses.
    var resolver = new ListAddressResolver(fleet.addresses().stream().map(Address::parseAddress).toList()) {
      @Override
      public List<Address> maybeShuffle(List<Address> all) {
        return channel == null ? List.of(all.get(client % all.size())) : super.maybeShuffle(all);
      }
    };
    turn = client / QUEUES;
    channel = factory.newConnection(resolver).createChannel();
    channel.confirmSelect();
    channel.addConfirmListener(
        (tag, multiple) -> end(multiple ? 0 : tag, tag, confirm -> confirm.complete(null)),
        (tag, multiple) -> end(multiple ? 0 : tag, tag, confirm -> confirm.cancel(false)));
    channel.addShutdownListener(cause -> end(0, Long.MAX_VALUE, confirm -> confirm.cancel(false)));
  }

  @Override
  public CompletionStage<?> call() throws IOException {
    var confirm = new CompletableFuture<Void>();
    unconfirmed.put(channel.getNextPublishSeqNo(), confirm);
    channel.basicPublish("", "g" + turn++ % QUEUES, MessageProperties.PERSISTENT_BASIC, new byte[64]);
    return confirm;
  }

  private void end(long first, long last, Consumer<CompletableFuture<?>> action) {
    var ended = unconfirmed.subMap(first, true, last, true);
    ended.values().forEach(action);
    ended.clear();
  }
}
