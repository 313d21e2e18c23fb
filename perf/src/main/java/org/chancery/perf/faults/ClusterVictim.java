package org.chancery.perf.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Tasks;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.QuorumConfig;

/**
 * A cluster node, without Spring, into which faults are injected from outside. Each case has one user task and two
 * jobs. It serves space-separated requests over a {@link LocalLine}; see {@link #told}.
 */
public final class ClusterVictim {

    private static final String MODEL = "round-with-jobs.bpmn";

    /** The model elements that the job executor runs. */
    private static final List<String> JOBS = List.of("step", "timer");

    /** A read waits this long for the newest state, and never returns a stale one. */
    private static final Duration ABREAST = Duration.ofSeconds(10);

    /** Below this much free disk space, the node records nothing new. */
    private static final long FLOOR = 300_000_000;

    /** Retries are needed because a shard's leadership can move at any time, even without faults. */
    private static final Insistence PATIENT = new Insistence(Duration.ofMinutes(2));

    private final ServingNode node;
    private final Engine engine;

    private ClusterVictim(ServingNode node) {
        this.node = node;
        this.engine = node.engine();
    }

    /** @param args the data directory and the socket */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        ServingNode node = new ServingNode(
                new QuorumConfig(VictimCluster.ORIGIN, folder, List.of(), Duration.ofSeconds(4), 0)
                        .watching(DiskSpace.of(folder, FLOOR)),
                FaultVictim.config(folder, MODEL, true).keepingIn(folder.resolve("engine")));
        node.serve(Path.of(args[1]), new ClusterVictim(node)::answer);
    }

    private Answer answer(String[] question) {
        try {
            return new Answer(Answer.Kind.TOLD, told(question));
        } catch (EngineException.UnknownOutcome e) {
            return new Answer(Answer.Kind.UNKNOWN, e.toString());
        } catch (EngineException.AlreadyDone e) {
            return new Answer(
                    Answer.Kind.TOLD,
                    (e.code().equals("task.done") ? "done " : "held ")
                            + e.details().get("by"));
        } catch (EngineException.NotCurrent
                | EngineException.NoQuorum
                | EngineException.DiskFull
                | EngineException.Failed e) {
            return new Answer(Answer.Kind.REFUSED, e.toString());
        } catch (EngineException e) {
            return new Answer(Answer.Kind.TOLD, e.toString()); // unexpected: no valid history has this response
        }
    }

    private String told(String[] question) {
        return switch (question[0]) {
            case "apply" ->
                engine.cases().start(FaultVictim.APPLICANT, "round", Reckoning.form(question[1]), question[1]);
            case "task" ->
                engine.tasks().inbox(FaultVictim.CLERK, question[1]).stream()
                        .map(Tasks.Task::id)
                        .findFirst()
                        .orElse("");
            case "claim" -> act(() -> engine.tasks().claim(clerk(question[2]), question[1]));
            case "release" -> act(() -> engine.tasks().release(clerk(question[2]), question[1]));
            case "complete" -> act(() -> engine.tasks().complete(clerk(question[2]), question[1], Map.of("mark", 1)));
            case "look" -> look(clerk(question[2]), question[1]);
            case "finish" ->
                act(() -> PATIENT.complete(engine.tasks(), FaultVictim.CLERK, question[1], Map.of("mark", 1)));
            case "reckon" ->
                String.join("\n", PATIENT.on(() -> reckoning(question[1]).faults()));
            case "reckon-again" ->
                String.join("\n", PATIENT.on(() -> reckoning(question[1]).faultsOfAnother()));
            default -> node.told(question);
        };
    }

    private static String act(Runnable act) {
        act.run();
        return "ok";
    }

    private static Actor clerk(String person) {
        return new Actor(person, "amr", Set.of(Actor.Role.CLERK), Set.of("amr"));
    }

    private void comeAbreast() {
        if (!engine.catchUp(ABREAST)) {
            throw new EngineException.NotCurrent(null);
        }
    }

    /** Reads a task after catching up with the group, which is the guarantee that histories are checked against. */
    private String look(Actor clerk, String task) {
        comeAbreast();
        return engine.tasks()
                .open(clerk, task)
                .task()
                .assignee()
                .map(holder -> "held " + holder)
                .orElse("free");
    }

    private Reckoning reckoning(String notebook) {
        comeAbreast();
        return new Reckoning(engine, node.shards(), JOBS, new Notebook(Path.of(notebook)).read());
    }
}
