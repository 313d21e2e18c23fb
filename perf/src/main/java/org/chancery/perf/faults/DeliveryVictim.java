package org.chancery.perf.faults;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EngineException;
import org.chancery.engine.Tasks;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;

/** A cluster node whose cases send messages, and which crashes at an armed {@link DeliveryDeath}. */
public record DeliveryVictim(ServingNode node) {

    /** The success response; an empty response means 'not yet'. */
    static final String OK = "ok";

    /** @param args the data directory, inside the cluster's directory, and the socket */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        ServingNode node = new ServingNode(
                new QuorumConfig(VictimCluster.ORIGIN, folder, List.of(), Duration.ofSeconds(4), 0),
                FaultVictim.config(folder, "delivery.bpmn", false),
                (step, record) -> DeliveryDeath.ALL.forEach(death -> death.strike(folder.getParent(), step, record)));
        node.serve(Path.of(args[1]), new DeliveryVictim(node)::answer);
    }

    /** Handles a request. All requests are idempotent, so errors need not be distinguished. */
    private Answer answer(String[] question) {
        try {
            return new Answer(Answer.Kind.TOLD, told(question));
        } catch (EngineException | LedgerException e) {
            return new Answer(Answer.Kind.UNKNOWN, e.toString());
        }
    }

    private String told(String[] question) {
        return switch (question[0]) {
            case "apply" -> apply(question[1], question[2]);
            case "task" ->
                node.engine().tasks().inbox(FaultVictim.CLERK, question[1]).stream()
                        .map(Tasks.Task::id)
                        .findFirst()
                        .orElse("");
            case "complete" -> complete(question[1]);
            case "over" -> delivery(question).isOver() ? OK : "";
            case "record" -> new String(delivery(question).record(question[3]), StandardCharsets.UTF_8);
            case "reckon" -> verdict(delivery(question).faults());
            case "audit" -> verdict(Reckoning.audit(node.shards()));
            default -> node.told(question);
        };
    }

    /** Starts a case. Only the recipient's model uses the division. */
    private String apply(String service, String title) {
        Map<String, Object> form = Map.of("title", title, "division", Reckoning.EAST);
        return node.engine().cases().start(FaultVictim.APPLICANT, service, form, title);
    }

    private String complete(String task) {
        try {
            node.engine().tasks().complete(FaultVictim.CLERK, task, Map.of("mark", 1));
        } catch (EngineException.AlreadyDone before) {
            // completed by an earlier attempt, whose response was lost in the crash
        }
        return OK;
    }

    private Delivery delivery(String[] question) {
        return new Delivery(node.engine(), question[1], question[2]);
    }

    private static String verdict(List<String> faults) {
        return faults.isEmpty() ? OK : String.join("; ", faults);
    }
}
