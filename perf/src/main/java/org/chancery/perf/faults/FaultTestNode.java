package org.chancery.perf.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.ledger.DiskSpace;

/**
 * A cluster node, without Spring, into which faults are injected from outside. Each case has one user task and two jobs, and is archived when it ends. It serves space-separated requests over a {@link UnixSocketRpc}; see {@link #execute}.
 */
public final class FaultTestNode {

    private static final String MODEL = "round-with-jobs.bpmn";

    /** The model elements that the job executor runs. */
    private static final List<String> JOBS = List.of("step", "timer");

    /** A read waits this long for the newest state, and never returns a stale one. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    /** Below this much free disk space, the node records nothing new. */
    private static final long MIN_FREE_BYTES = 300_000_000;

    /** Retries are needed because a shard's leadership can move at any time, even without faults. */
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(2));

    private final BenchNodeServer node;
    private final Engine engine;

    private FaultTestNode(BenchNodeServer node) {
        this.node = node;
        this.engine = node.engine();
    }

    /** @param args the data directory and the socket */
    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        BenchNodeServer node = new BenchNodeServer(
                BenchNodeServer.ledgerConfig(directory).withDiskSpace(DiskSpace.of(directory, MIN_FREE_BYTES)),
                CrashTestNode.config(directory, MODEL, true)
                        .withDataDirectory(directory.resolve("engine"))
                        .withArchiveDelay(Duration.ZERO));
        node.serve(Path.of(args[1]), new FaultTestNode(node)::handle);
    }

    private NodeResponse handle(String[] request) {
        try {
            return NodeResponse.success(execute(request));
        } catch (EngineException.UnknownOutcome e) {
            return new NodeResponse(NodeResponse.Kind.UNKNOWN, e.toString());
        } catch (EngineException.AlreadyDone e) {
            return NodeResponse.success((e.code().equals("task.done") ? "done " : "held ")
                    + e.details().get("by"));
        } catch (EngineException.NotCurrent
                | EngineException.NoQuorum
                | EngineException.DiskFull
                | EngineException.Failed e) {
            return new NodeResponse(NodeResponse.Kind.REJECTED, e.toString());
        } catch (EngineException e) {
            return NodeResponse.success(e.toString()); // unexpected: no valid history has this response
        }
    }

    private String execute(String[] request) {
        return switch (request[0]) {
            case "apply" ->
                engine.cases().start(CrashTestNode.APPLICANT, "round", ConsistencyChecker.form(request[1]), request[1]);
            case "task" -> node.findTask(request[1]);
            case "claim" -> runAndConfirm(() -> engine.tasks().claim(clerk(request[2]), request[1]));
            case "release" -> runAndConfirm(() -> engine.tasks().release(clerk(request[2]), request[1]));
            case "complete" ->
                runAndConfirm(() -> engine.tasks().complete(clerk(request[2]), request[1], Map.of("mark", 1)));
            case "read" -> readAssignee(clerk(request[2]), request[1]);
            case "finish" ->
                runAndConfirm(() -> RETRY.complete(engine.tasks(), CrashTestNode.CLERK, request[1], Map.of("mark", 1)));
            case "verify" ->
                String.join("\n", RETRY.call(() -> createChecker(request[1]).check()));
            case "verify-without-retries" ->
                String.join("\n", RETRY.call(() -> createChecker(request[1]).checkWithoutRetries()));
            default -> node.handleNodeRequest(request);
        };
    }

    private static String runAndConfirm(Runnable action) {
        action.run();
        return "ok";
    }

    private static Actor clerk(String person) {
        return new Actor(person, "amr", Set.of(Actor.Role.CLERK), Set.of("amr"));
    }

    private void catchUp() {
        if (!engine.catchUp(CATCH_UP_TIMEOUT)) {
            throw new EngineException.NotCurrent(null);
        }
    }

    /** Reads a task after catching up with the group, which is the guarantee that histories are checked against. */
    private String readAssignee(Actor clerk, String task) {
        catchUp();
        return engine.tasks()
                .open(clerk, task)
                .task()
                .assignee()
                .map(holder -> "held " + holder)
                .orElse("free");
    }

    private ConsistencyChecker createChecker(String callLog) {
        catchUp();
        return new ConsistencyChecker(engine, node.shards(), JOBS, new ClientCallLog(Path.of(callLog)).read());
    }
}
