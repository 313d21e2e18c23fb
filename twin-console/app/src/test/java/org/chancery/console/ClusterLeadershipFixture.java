package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the leader of a three-node {@link LocalClusterFixture} through the monitoring endpoints. */
record ClusterLeadershipFixture(LocalClusterFixture cluster, HttpClient http) {

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern LEADER_METRIC = Pattern.compile("(?m)^chancery_leader(?!.*shard=)(\\{.*})? 1");

    /** No command transfers leadership, so any other leader is suspended until it has a successor. */
    void moveTo(int wanted) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.multipliedBy(3).toNanos();
        for (int leader = awaitLeaderAmong(NODES); leader != wanted; leader = awaitLeaderAmong(NODES)) {
            assertThat(System.nanoTime()).as("time spent on elections").isLessThan(end);
            cluster.signal(leader, "STOP");
            try {
                System.out.println(
                        "ClusterIT: node " + awaitLeaderAmong(otherNodes(leader)) + " leads after node " + leader);
            } finally {
                cluster.signal(leader, "CONT");
            }
        }
    }

    List<Integer> standbys() throws IOException, InterruptedException {
        return otherNodes(awaitLeaderAmong(NODES));
    }

    private static List<Integer> otherNodes(int node) {
        return NODES.stream().filter(other -> other != node).toList();
    }

    /** Waits until all these nodes are ready and exactly one is the leader, and returns it. */
    private int awaitLeaderAmong(List<Integer> nodes) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            List<Integer> leaders = new ArrayList<>();
            boolean ready = true;
            for (int node : nodes) {
                ready &= getActuator(node, "health/readiness").statusCode() == 200;
                if (LEADER_METRIC
                        .matcher(getActuator(node, "prometheus").body())
                        .find()) {
                    leaders.add(node);
                }
            }
            if (ready && leaders.size() == 1) {
                return leaders.getFirst();
            }
            assertThat(System.nanoTime()).as("one leader among " + nodes).isLessThan(end);
            Thread.sleep(200);
        }
    }

    private HttpResponse<String> getActuator(int node, String endpoint) throws IOException, InterruptedException {
        String token =
                Files.readString(cluster.node(node).resolve("node.token")).strip();
        HttpRequest request = HttpRequest.newBuilder(cluster.address(node, "/actuator/" + endpoint))
                .header("Authorization", "Bearer " + token)
                .timeout(TIMEOUT)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
