package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.chancery.ledger.ClusterMessaging;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterWitnessClientTest {

    private final Map<Object, UnaryOperator<byte[]>> handlers = new HashMap<>();
    private final List<Object> requests = new ArrayList<>();

    @Test
    void batchReturnsEachExistingFileInOneRequest(@TempDir Path temp) throws Exception {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 5);
        try (Witness witness =
                Witness.open(temp.resolve("witness"), "w.example", List.of(log.verifierKey()), Clock.systemUTC())) {
            witness.addCheckpoint(log.request(0, 5));
            ClusterMessaging messaging = loopback();
            ClusterWitnessClient.serve(messaging, witness, origin -> null);
            ClusterWitnessClient client = new ClusterWitnessClient(messaging, "voter-2", witness.key());
            String checkpoint = WitnessResources.pathFor(ForkableLogFixture.ORIGIN, "/checkpoint");
            List<String> paths = List.of("/missing", checkpoint, "/also-missing");

            Map<String, byte[]> files = client.readAll(paths, 1_000);

            assertThat(requests).hasSize(1);
            assertThat(files).containsOnlyKeys(checkpoint);
            assertThat(files.get(checkpoint))
                    .isEqualTo(client.read(checkpoint, 1_000).orElseThrow());
            assertThat(client.readAll(paths, 10)).as("over the limit").isEmpty();
        }
    }

    @SuppressWarnings("unchecked")
    private ClusterMessaging loopback() {
        return (ClusterMessaging) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ClusterMessaging.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("registerHandler")) {
                        return handlers.put(arguments[0], (UnaryOperator<byte[]>) arguments[1]);
                    }
                    requests.add(arguments[1]);
                    return handlers.get(arguments[1]).apply((byte[]) arguments[2]);
                });
    }
}
