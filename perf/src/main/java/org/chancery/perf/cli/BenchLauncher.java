package org.chancery.perf.cli;

import java.util.Arrays;
import org.chancery.perf.alerts.AlertsBench;
import org.chancery.perf.city.CityBench;
import org.chancery.perf.city.IngestBench;
import org.chancery.perf.cluster.ClusterBench;
import org.chancery.perf.cluster.RestartBench;
import org.chancery.perf.cluster.ShardsBench;
import org.chancery.perf.faults.ClusterFaultBench;
import org.chancery.perf.faults.DeliveryBench;
import org.chancery.perf.faults.FailoverBench;
import org.chancery.perf.faults.FaultBench;
import org.chancery.perf.faults.RollingRestartBench;
import org.chancery.perf.gate.BacktestBench;
import org.chancery.perf.gate.CommitGateBench;
import org.chancery.perf.gate.RecordSizeBench;
import org.chancery.perf.history.LinearizabilityBench;
import org.chancery.perf.inbox.InboxBench;
import org.chancery.perf.ledger.LedgerBench;
import org.chancery.perf.notifications.NotificationBench;
import org.chancery.perf.scenario.ScenariosBench;

/** Entry point of {@code ./chancery bench NAME}. */
public final class BenchLauncher {

    private BenchLauncher() {}

    public static void main(String[] arguments) throws Exception {
        String name = arguments.length == 0 ? "" : arguments[0];
        String[] rest = arguments.length == 0 ? arguments : Arrays.copyOfRange(arguments, 1, arguments.length);
        switch (name) {
            case "gate" -> CommitGateBench.run(rest);
            case "backtest" -> BacktestBench.run(rest);
            case "city" -> CityBench.run(rest);
            case "ingest" -> IngestBench.run(rest);
            case "records" -> RecordSizeBench.run(rest);
            case "faults" -> FaultBench.run(rest);
            case "survive" -> ClusterFaultBench.run(rest);
            case "cluster" -> ClusterBench.run(rest);
            case "failover" -> FailoverBench.run(rest);
            case "rolling" -> RollingRestartBench.run(rest);
            case "delivery" -> DeliveryBench.run();
            case "restart" -> RestartBench.run(rest);
            case "shards" -> ShardsBench.run(rest);
            case "histories" -> LinearizabilityBench.run(rest);
            case "inbox" -> InboxBench.run(rest);
            case "scenarios" -> ScenariosBench.run();
            case "notices" -> NotificationBench.run(rest);
            case "alerts" -> AlertsBench.run(rest);
            case "ledger" -> LedgerBench.run(rest);
            default -> {
                System.err.println("chancery: unknown benchmark '" + name + "'; see './chancery bench --help'");
                System.exit(2);
            }
        }
    }
}
