import io.camunda.client.CamundaClient;
import io.camunda.client.api.worker.JobHandler;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A client of Camunda that can publish messages and run a job worker. */
final class Camunda implements Probe.Request {
  private final CamundaClient client;

  Camunda(Probe.Fleet fleet) {
    URI address = URI.create("http://" + fleet.addresses().get(0));
    var builder = CamundaClient.newClientBuilder()
        .applyEnvironmentVariableOverrides(false)
        .grpcAddress(address)
        .restAddress(address)
        .preferRestOverGrpc(fleet.library().equals("camunda-java-rest"));
    fleet.optionMillis("keepAlive").map(Duration::ofMillis).ifPresent(builder::keepAlive);
    client = builder.build();
  }

  @Override
  public CompletionStage<?> call() {
    return client.newPublishMessageCommand().messageName("message").correlationKey("key").send();
  }

  /** The worker does not wait for the answer to a completion, so over REST it uses two connections. */
  AutoCloseable work(Runnable onJob) {
    JobHandler handler = (jobs, job) -> {
      onJob.run();
      jobs.newCompleteCommand(job.getKey()).send();
    };
    return client.newWorker().jobType("job").handler(handler).open();
  }
}
