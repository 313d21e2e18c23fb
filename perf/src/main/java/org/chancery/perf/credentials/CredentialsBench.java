package org.chancery.perf.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.Refusal;
import org.chancery.features.attestations.token.StatusList;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.perf.Timing;
import org.chancery.perf.WitnessedBenchNode;

/** Issues and verifies SD-JWT credentials through the services that the endpoints call, with the wallets in this process. */
public final class CredentialsBench {

    private static final String TYPE = "permit";
    private static final int DOCUMENTS = 400;
    private static final int CLIENTS = 48;
    private static final int TARGET = 200;
    private static final int REVOCATIONS = 20;
    private static final Duration MAX_REVOCATION_DELAY = Duration.ofSeconds(5);

    private static final String FIELDS = """
            "components": [{"type": "textfield", "key": "number", "properties": {"privacy": "public"}, "validate": {"required": true}},
              {"type": "textfield", "key": "holder"}, {"type": "textfield", "key": "scope", "properties": {"privacy": "public"}}]""";

    private static final ModelFiles PACK = ModelFiles.of(Map.of(
            "permit.bpmn", CompactBpmn.expand("""
                    <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="bench" id="d">
                      <process id="grant" isExecutable="true"><startEvent id="a" FORM(apply)/>
                        <serviceTask id="b" camunda:delegateExpression="${createEntry}">[registerName=permits;entryKey=number;entryValues=scope;personalValues=holder]</serviceTask>
                        <serviceTask id="c" camunda:delegateExpression="${issueDocument}">[registerName=permits;entryKey=number;documentType=permit]</serviceTask>
                        <endEvent id="e"/>FLOWS(a b c e)</process>
                      <process id="revoke" isExecutable="true"><startEvent id="f" FORM(apply)/>
                        <serviceTask id="g" camunda:delegateExpression="${closeEntry}">[registerName=permits;entryKey=number]</serviceTask>
                        <endEvent id="h"/>FLOWS(f g h)</process>
                    </definitions>"""),
            "apply.form", "{\"id\": \"apply\", " + FIELDS + "}",
            "permits.register", """
                    {"id": "permits", "register": {"key": "number", "custodian": "amr", "documents": {"permit": {"fields": ["number", "holder", "scope"]}}},""" + FIELDS + "}"));

    private final Engine engine;
    private final CredentialService credentials;
    private final PresentationService presentations;
    private final SimulatedDevice wallet = new SimulatedDevice("bench");
    private final List<Actor> holders = IntStream.range(0, DOCUMENTS)
            .mapToObj(i -> new Actor("p-" + UUID.randomUUID(), "public", Set.of(Actor.Role.APPLICANT), Set.of()))
            .toList();

    private CredentialsBench(Engine engine) {
        this.engine = engine;
        engine.service(OfficeService.class).configure(OfficeService.Settings.builtIn("https://bench.example"));
        credentials = engine.service(CredentialService.class);
        presentations = engine.service(PresentationService.class);
    }

    /**
     * Returns the targets that were missed.
     *
     * @param count the credentials of the measured round, up to 10,000. A round of the same size warms up.
     */
    public static List<String> run(Path directory, int count) throws IOException, InterruptedException {
        try (WitnessedBenchNode node = WitnessedBenchNode.start(
                directory, List.of(new ServiceBundle(TYPE, PACK.resources(), Map.of())), Map.of())) {
            List<String> missed = new CredentialsBench(node.engine()).measure(count);
            if (!node.awaitWitnesses()) {
                missed.add("witnesses find nothing");
            }
            return missed;
        }
    }

    private List<String> measure(int count) throws IOException, InterruptedException {
        List<String> missed = new ArrayList<>();
        List<String> codes = runAll(
                "documents granted",
                DOCUMENTS,
                0,
                missed,
                i -> engine.service(IssuedDocumentService.class)
                        .list(holder(i), start(i, "grant"))
                        .getFirst()
                        .code());
        List<String> issued = List.of();
        for (int target : new int[] {0, TARGET}) {
            String round = target == 0 ? " to warm up" : "";
            List<String> collected = runAll(
                    "credentials issued" + round,
                    count,
                    target,
                    missed,
                    i -> wallet.collect(
                            credentials, credentials.offer(holder(i), codes.get(i % DOCUMENTS)), Instant.now()));
            runAll(
                    "presentations verified and stored" + round,
                    count,
                    target,
                    missed,
                    i -> present(i, collected.get(i)));
            issued = collected;
        }
        double slowest = 0;
        for (int i = 0; i < REVOCATIONS; i++) {
            long start = System.nanoTime();
            start(i, "revoke");
            Jwt token = Jwt.parse(issued.get(i).split("~")[0], Credential.FORMAT);
            Timing.await("the revocation", Duration.ofMinutes(1), 10, () -> isRevoked(token));
            slowest = Math.max(slowest, Timing.secondsSince(start));
        }
        System.out.printf("from submitting a revocation to its status list: at most %.0f ms%n", slowest * 1000);
        if (slowest > MAX_REVOCATION_DELAY.toSeconds()) {
            missed.add("a revocation shows within 5 s");
        }
        return missed;
    }

    private Actor holder(int index) {
        return holders.get(index % DOCUMENTS);
    }

    private String start(int index, String service) {
        return engine.cases()
                .start(
                        holder(index),
                        service,
                        Map.of("number", "P" + index, "holder", "马示例", "scope", "Guided tours"),
                        UUID.randomUUID().toString());
    }

    private String present(int index, String credential) {
        PresentationService.Request request = presentations.request(holder(index), TYPE, List.of("holder", "scope"));
        presentations.accept(
                request.state(), wallet.present(credential, request.clientId(), request.nonce(), Instant.now()));
        return request.state();
    }

    private boolean isRevoked(Jwt token) {
        String uri = token.claims().at("/status/status_list/uri").asString("");
        String list = credentials.statusList(Integer.parseInt(uri.substring(uri.lastIndexOf('/') + 1)));
        return StatusList.verify(list, presentations.listIssuers().getFirst(), uri, Instant.now())
                .orElseThrow()
                .findProblem(token.claims().at("/status/status_list/idx").asInt(0))
                .equals(Optional.of(Refusal.REVOKED));
    }

    private static List<String> runAll(
            String what, int count, int target, List<String> missed, IntFunction<String> action) {
        long start = System.nanoTime();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            List<String> results = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> action.apply(i), threads))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
            double rate = count / Timing.secondsSince(start);
            System.out.printf("%s: %.0f/s%n", what, rate);
            if (rate < target) {
                missed.add(target + " " + what + " a second");
            }
            return results;
        }
    }
}
