package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.chancery.engine.ThreeNodeFixture.await;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.audit.VerifyCommand;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.cluster.CommandSigner;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.gate.ForgedRecord;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.Violation;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.consensus.EntryProposal;
import org.chancery.ledger.raft.consensus.LedgerAppender;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.consortium.RosterFile;
import org.chancery.ledger.raft.group.ForkRecovery;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyChange;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Four organisations, each with a real voter and an engine. The fourth owns the service, leads and lies (I14). */
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class ConsortiumIT {

    private static final String LOG = ValidatingMember.LOG;
    private static final int PORTAL = 1;
    private static final int MARKET = 2;
    private static final int REVENUE = 3;
    private static final int LIAR = 4;
    private static final List<Integer> HONEST = List.of(PORTAL, MARKET, REVENUE);
    private static final List<String> NAMES = List.of("portal", "market", "revenue", "police");
    private static final List<String> DEPARTMENTS = List.of("public", "amr", "tax", "psb");
    private static final Map<String, Object> GRANT = Map.of("verdict", "grant", "reason", "Complete");

    @TempDir
    Path temp;

    private final Map<Integer, Node> nodes = new ConcurrentSkipListMap<>();

    /** Changes the records that the liar asks others to sign. */
    private volatile UnaryOperator<ForgedRecord> lie = UnaryOperator.identity();

    /** The organisation that the next roster gives the service to. */
    private int owner = LIAR;

    private record Node(LocalVoterGroup voter, Engine engine) {
        Ledger ledger() {
            return voter.ledger();
        }

        Consortium consortium() {
            return ledger().consortium().orElseThrow();
        }

        void stop() {
            try (voter) {
                engine.close();
            }
        }
    }

    @BeforeEach
    void startAndEnrol() throws Exception {
        ClusterSetup.bootstrap(
                LOG,
                IntStream.rangeClosed(1, 4)
                        .mapToObj(node -> new ClusterSetup.NodeSpec(directory(node), "127.0.0.1", PortAllocator.next()))
                        .toList(),
                SigningConfig.ED25519_ONLY);
        CompletableFuture.allOf(IntStream.rangeClosed(1, 4)
                        .mapToObj(node -> CompletableFuture.runAsync(() -> start(node), Thread.ofPlatform()::start))
                        .toArray(CompletableFuture[]::new))
                .join();
        await(
                "the service",
                () -> nodes.values().stream()
                        .noneMatch(node -> node.engine().models().services().isEmpty()));
        enrol(writeRoster(1, UnaryOperator.identity(), List.of(PORTAL, MARKET, REVENUE, LIAR)));
        lead(LIAR);
    }

    @AfterEach
    void stop() {
        nodes.values().parallelStream().forEach(Node::stop);
    }

    private Path directory(int node) {
        return temp.resolve("node-" + node);
    }

    private void start(int node) {
        LocalVoterGroup voter = LocalVoterGroup.start(ThreeNodeFixture.config(directory(node)));
        EngineConfig config = TestEngines.licenceConfig(
                        "engine-" + node,
                        new EngineConfig.Database.H2(directory(node).resolve("engine/h2")))
                .withDataDirectory(directory(node).resolve("engine"))
                .withDirectDeployment(true);
        nodes.put(
                node,
                new Node(
                        voter,
                        EngineNode.start(
                                config, node == LIAR ? lying(voter.ledger()) : voter.ledger(), voter.subjectKeys())));
    }

    private Ledger lying(Ledger ledger) {
        ClusterMessaging honest = ledger.messaging().orElseThrow();
        ClusterMessaging lying = proxy(ClusterMessaging.class, call -> {
            if (call.method().getName().equals("request")
                    && call.arguments().get(1).equals(CommandSigner.TOPIC)) {
                call.arguments()
                        .set(
                                2,
                                lie.apply(ForgedRecord.ofRequest(ledger.cipher(), (byte[])
                                                call.arguments().get(2)))
                                        .toUnsigned()
                                        .encode());
            }
            return call.invokeOn(honest);
        });
        return proxy(
                Ledger.class,
                call -> call.method().getName().equals("messaging") ? Optional.of(lying) : call.invokeOn(ledger));
    }

    static <T> T proxy(Class<T> type, ServiceInvoker handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> handler.invoke(
                        new ServiceCall(type, method, arguments == null ? List.of() : Arrays.asList(arguments)))));
    }

    private List<LogKeyAdmin.Officer> officers(int node) {
        return Stream.of("a", "b")
                .map(name -> NAMES.get(node - 1) + "-" + name)
                .map(name -> new LogKeyAdmin.Officer(name, temp.resolve(name + ".p12")))
                .toList();
    }

    private RosterFile writeRoster(int number, UnaryOperator<String> change, List<Integer> signers) throws IOException {
        StringBuilder text =
                new StringBuilder("chancery-members v1\nlog %s\nnumber %s\nrules 1\n".formatted(LOG, number));
        for (int node = 1; node <= 4; node++) {
            text.append("member %s\nhost %1$s.example\nnode voter-%s %s\ndepartment %s\n"
                    .formatted(
                            NAMES.get(node - 1),
                            node,
                            RosterFile.nodeKeys(directory(node)).get("voter-" + node),
                            DEPARTMENTS.get(node - 1)));
            text.append(node == owner ? "service licence\n" : "");
            officers(node)
                    .forEach(officer -> text.append("officer ")
                            .append(LogKeyAdmin.loadOrCreateOfficerKey(officer))
                            .append('\n'));
        }
        RosterFile file =
                new RosterFile(Files.writeString(temp.resolve("roster-" + number), change.apply(text.toString())));
        signers.forEach(node ->
                officers(node).forEach(officer -> file.sign(note -> OfficerSignatures.sign(officer, note))));
        return file;
    }

    private void enrol(RosterFile roster) throws Exception {
        for (int node : nodes.keySet()) {
            Files.copy(roster.file(), RosterFile.in(directory(node)).file(), StandardCopyOption.REPLACE_EXISTING);
        }
        Optional<MemberRoster> expected = Optional.of(roster.read().roster());
        await(
                "the roster",
                () -> nodes.values().stream()
                        .allMatch(node -> node.consortium().roster().equals(expected)));
    }

    private void lead(int node) throws InterruptedException {
        String voter = "voter-" + node;
        await(voter + " as the leader", () -> {
            ClusterMessaging members = nodes.get(node).ledger().messaging().orElseThrow();
            members.leader().filter(leader -> !leader.equals(voter)).ifPresent(leader -> {
                RaftVoter raft =
                        nodes.get(node).voter().slot(voter).requireRunning().voter();
                try {
                    raft.connections()
                            .transferLeadership(
                                    raft.membership().ledgerGroup(),
                                    RaftPeerId.valueOf(leader),
                                    RaftPeerId.valueOf(voter),
                                    Duration.ofSeconds(2));
                } catch (IOException notYet) {
                    // the next attempt follows
                }
            });
            return engine(node).availability() == EngineAvailability.OPEN;
        });
    }

    private Engine engine(int node) {
        return nodes.get(node).engine();
    }

    private String apply(String key) {
        return engine(PORTAL).cases().start(FOUNDER, "licence", LicenceBundles.application(), key);
    }

    private void complete(int node, Actor clerk, String number, Map<String, Object> values)
            throws InterruptedException {
        await("the task", () -> !engine(node).tasks().inbox(clerk, number).isEmpty());
        engine(node)
                .tasks()
                .complete(
                        clerk,
                        engine(node).tasks().inbox(clerk, number).getFirst().id(),
                        values);
    }

    /** Proposes an entry as a modified node would: without asking its own validator. */
    private void proposeAsLiar(LedgerEntry entry) {
        VoterSlot slot = nodes.get(LIAR).voter().slot("voter-4");
        long term = nodes.get(LIAR).ledger().writableTerm().orElseThrow();
        assertThatThrownBy(() -> new LedgerAppender(slot.dispatcher(), Duration.ofSeconds(10), _ -> true)
                        .append(slot.requireRunning().main(), entry, term))
                .isInstanceOf(LedgerException.Invalid.class);
    }

    private void assertSameLog() throws InterruptedException {
        await(
                "equal logs",
                () -> nodes.values().stream()
                                .map(node -> node.ledger().head())
                                .distinct()
                                .count()
                        == 1);
    }

    @Test
    void eachOrganisationSignsForItsOwnUsersAndNoOther() throws Exception {
        String number = apply("a");
        complete(MARKET, AMR_LI, number, GRANT);
        verifySignatureInReceipt(number);

        // The liar shows the tax office another record than it would commit. Neither is signed or committed.
        lie = record -> record.replace("\"form\":\"", "\"form\":\"x");
        assertThatThrownBy(() -> complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3)))
                .hasMessageContaining("consortium.not-signed");
        lie = UnaryOperator.identity();

        // Nobody gets a signature, or an honest leader's help, for another organisation's clerk.
        String task = engine(REVENUE).tasks().inbox(TAX_ZHAO, number).getFirst().id();
        assertThatThrownBy(() -> engine(LIAR).tasks().claim(TAX_ZHAO, task))
                .hasMessageContaining("consortium.other-member");
        assertThatThrownBy(() -> release(LIAR, "psb")).hasMessageContaining("consortium.not-approved");

        // Three organisations take the liar's service away, and work goes on under the new roster.
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        nodes.remove(PORTAL).stop(); // and one of them rebuilds its validator's state under it
        DataFiles.deleteRecursively(directory(PORTAL).resolve("voter-1/validator"));
        start(PORTAL);
        assertThat(forwardAsLiar("tasks.claim", "voter-4", TAX_ZHAO, task)).contains("consortium.other-member");
        assertThat(forwardAsLiar("accounts.recover", "voter-4", "founder@example.org", "hash"))
                .contains("consortium.other-member");
        assertThatThrownBy(() -> forwardAsLiar("tasks.claim", "voter-3", TAX_ZHAO, task))
                .hasStackTraceContaining("PERMISSION_DENIED");
        complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3));
        assertSameLog();
        assertThat(nodes.values())
                .allSatisfy(
                        node -> assertThat(node.consortium().rejectedEntries()).isEmpty());
    }

    private void release(int node, String department) {
        engine(node)
                .models()
                .deploy(
                        TestActors.person("p-" + department + "-analyst", department, Actor.Role.ANALYST),
                        "licence",
                        LicenceBundles.withoutPublicFacts().resources());
    }

    @Test
    void releaseNeedsTheOrganisationsThatTheRosterNames() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, text -> text.replace("rules 1\n", "rules 1\napprover portal\n"), HONEST));
        Object line = catchThrowableOfType(EngineException.NotPermitted.class, () -> release(MARKET, "amr"))
                .details()
                .get("line");
        UnaryOperator<String> approve = text -> text.replace("rules 1\n", "rules 1\napprover portal\n" + line + "\n");

        assertThat(writeRoster(3, approve, List.of(MARKET, REVENUE, LIAR))
                        .read()
                        .findProblem(LOG, nodes.get(PORTAL).consortium().roster()))
                .contains("it approves a change, so the officers of portal must sign it");
        enrol(writeRoster(3, approve, HONEST));
        release(MARKET, "amr");

        String number = apply("a");
        complete(MARKET, AMR_LI, number, GRANT);
        assertThat(engine(PORTAL).models().services())
                .singleElement()
                .extracting("version")
                .isEqualTo(2);
    }

    /** Sends a command to the owner of the service in the name of a node. */
    private String forwardAsLiar(String command, String sender, Object... arguments) {
        String request = JsonCodec.write(Map.of(
                "id",
                UUID.randomUUID(),
                "term",
                Long.MAX_VALUE,
                "command",
                command,
                "arguments",
                Stream.of(arguments)
                        .map(argument -> argument instanceof Actor actor
                                ? Map.of(
                                        "personId",
                                        actor.personId(),
                                        "organisation",
                                        actor.organisation(),
                                        "roles",
                                        actor.roles(),
                                        "groups",
                                        actor.groups())
                                : argument)
                        .toList()));
        byte[] response = nodes.get(LIAR)
                .ledger()
                .messaging()
                .orElseThrow()
                .request(
                        "voter-" + owner,
                        "command@" + sender,
                        request.getBytes(StandardCharsets.UTF_8),
                        Duration.ofSeconds(30));
        return new String(response, StandardCharsets.UTF_8);
    }

    @Test
    void ownerOfAServiceExecutesItsCasesWhoeverLeads() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));

        List<String> numbers = IntStream.range(0, 12)
                .parallel()
                .mapToObj(key -> apply("case-" + key))
                .toList();
        for (String number : numbers) {
            complete(MARKET, AMR_LI, number, GRANT);
            complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3));
        }

        assertSameLog();
        Ledger ledger = nodes.get(PORTAL).ledger();
        Leaf last = ledger.leaf(engine(REVENUE)
                .cases()
                .auditTrail(FOUNDER, numbers.getLast())
                .getLast()
                .leaf());
        assertThat(JsonCodec.parse(ledger.record(last)).path("executor").asString(""))
                .isEqualTo("market");
        assertThat(JsonCodec.parse(last.publicPart()).path("node").asString(""))
                .as("what anyone can read")
                .isEqualTo("engine-4");
        for (Node node : nodes.values()) {
            assertThat(node.engine().catchUp(Duration.ofSeconds(30))).isTrue();
            assertThat(node.engine().audit(TestActors.AUDITOR).differences()).isEmpty();
            assertThat(node.consortium().rejectedEntries()).isEmpty();
        }
    }

    @Test
    void eachOrganisationHasItsOwnAdministratorsAndSecrets() throws Exception {
        Actor first = bootstrapAdministrator(MARKET, "admin");
        Actor second = bootstrapAdministrator(MARKET, "deputy");
        Actor rogue = bootstrapAdministrator(LIAR, "admin");
        AccountService market = engine(MARKET).accounts();
        AccountService police = engine(LIAR).accounts();
        assertThat(engine(MARKET).catchUp(Duration.ofSeconds(30))).isTrue();

        assertThat(market.findManaged()).map(UserAccount::actor).containsExactly(first, second);
        assertThat(market.findByUsername("admin"))
                .map(UserAccount::passwordHash)
                .contains("hash of 2");
        assertThat(police.findByPersonId(first.personId()))
                .map(UserAccount::passwordHash)
                .contains("");
        assertThatThrownBy(() -> police.disable(rogue, first.personId()))
                .hasMessageContaining("consortium.other-member");
        assertThatThrownBy(() -> police.assign(first, second.personId(), UserAccount.Access.CITIZEN))
                .hasMessageContaining("consortium.other-member");

        market.disable(first, second.personId());
        assertThat(market.findByUsername("deputy")).map(UserAccount::enabled).contains(false);

        // What another organisation reports about a login counts for nothing.
        report(MARKET, LoginService.Outcome.SIGNED_IN, first);
        report(LIAR, LoginService.Outcome.SIGNED_OUT, first);
        assertThat(engine(MARKET).catchUp(Duration.ofSeconds(30))).isTrue();
        assertThat(engine(MARKET).logins().hasStarted("session")).isTrue();
        assertThat(engine(MARKET).logins().hasEnded("session")).isFalse();

        // Nor does a password that it has set, once its department is another's.
        enrol(writeRoster(
                2,
                text -> text.replace("department psb", "department none")
                        .replace("department amr", "department amr\ndepartment psb"),
                HONEST));
        assertThat(market.findByPersonId(rogue.personId()))
                .get()
                .extracting(UserAccount::passwordHash, UserAccount::enabled)
                .containsExactly("", false);
    }

    private void report(int node, LoginService.Outcome outcome, Actor user) {
        LoginService.Entry entry = new LoginService.Entry(
                Instant.now(), LoginService.AuthMethod.PASSWORD, outcome, user.personId(), "", "session", 1);
        engine(node)
                .logins()
                .record(new LoginService.Report(
                        UUID.randomUUID().toString(), "voter-" + node, List.of(entry), List.of(), List.of()));
    }

    private Actor bootstrapAdministrator(int node, String name) {
        AccountService accounts = engine(node).accounts();
        accounts.bootstrapAdministrator(
                name, new UserAccount.Invitation("invitation", Instant.now().plusSeconds(600)));
        accounts.acceptInvitation(name, "invitation", "hash of " + node);
        return accounts.findByUsername(name).orElseThrow().actor();
    }

    /** Nimbus verifies the JWS, and this method recomputes its {@code content} from the specification alone. */
    private void verifySignatureInReceipt(String number) throws Exception {
        assertThat(engine(PORTAL).catchUp(Duration.ofSeconds(30))).isTrue();
        long leaf = engine(PORTAL).cases().auditTrail(FOUNDER, number).getLast().leaf();
        String receipt = engine(PORTAL).cases().receipt(FOUNDER, number, leaf).text();
        List<String> lines = ReceiptText.parse(receipt.getBytes(StandardCharsets.UTF_8))
                .opening()
                .lines();
        String jws = JsonCodec.parse(lines.getFirst().split(" ", 2)[1])
                .path("actor")
                .path("jws")
                .asString("");
        byte[] key = Base64.getDecoder()
                .decode(RosterFile.nodeKeys(directory(PORTAL)).get("voter-2"));
        JWSObject signed = JWSObject.parse(jws);

        assertThat(signed.verify(new ECDSAVerifier(
                        (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(key)))))
                .isTrue();
        String digests = lines.stream()
                .map(line -> line.contains(" ") ? Sha256.base64Url(line.replaceAll("\"_?jws\":\"[^\"]*\",", "")) : line)
                .collect(Collectors.joining());
        assertThat(signed.getPayload().toJSONObject())
                .containsEntry("iss", "market")
                .containsEntry("aud", LOG)
                .containsEntry("content", Sha256.base64Url(digests));

        Files.writeString(temp.resolve("decision.receipt"), receipt);
        Files.writeString(
                temp.resolve("other-roster"),
                Files.readString(temp.resolve("roster-1")).replace("member market", "member bazaar"));
        assertThat(verify()).contains("names the organisation market", "tolerates: 1 of 4");
        assertThat(verify("--members", "roster-1")).contains("is signed by the organisation market");
        assertThat(verify("--members", "other-roster")).startsWith("NOT VALID");
    }

    private String verify(String... options) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        new VerifyCommand(Locale.ENGLISH, out, out)
                .run(
                        temp,
                        Stream.concat(
                                        Stream.of("decision.receipt", "--policy", "node-1/witnesses.policy"),
                                        Stream.of(options))
                                .toList());
        return text.toString(StandardCharsets.UTF_8);
    }

    @Test
    void leaderOfAnInvalidRecordIsExcludedAndTheOthersGoOn() throws Exception {
        String number = apply("a");
        complete(MARKET, AMR_LI, number, Map.of("verdict", "supplement"));
        complete(PORTAL, FOUNDER, number, Map.of("plans", "More"));
        Ledger ledger = nodes.get(LIAR).ledger();
        Leaf last = ledger.leaf(
                engine(PORTAL).cases().auditTrail(FOUNDER, number).getLast().leaf());
        LedgerEntry replayed = ForgedRecord.of(
                        ledger.cipher(), new LedgerEntry(last.id(), last.publicPart(), last.privatePart()))
                .withId(UUID.randomUUID())
                .entry();

        long lied = System.nanoTime();
        proposeAsLiar(replayed);
        await(
                "the exclusion",
                () -> HONEST.stream()
                        .allMatch(node ->
                                nodes.get(node).consortium().excludedLeaders().equals(Set.of("voter-4"))));
        complete(MARKET, AMR_LI, number, GRANT);
        System.out.println("A task was completed "
                + Duration.ofNanos(System.nanoTime() - lied).toMillis() + " ms after the lie");

        assertSameLog(); // the liar still follows
        for (int node : HONEST) {
            assertThat(nodes.get(node).ledger().find(replayed.id())).isEmpty();
            assertThat(nodes.get(node).consortium().rejectedEntries())
                    .singleElement()
                    .satisfies(rejected -> {
                        assertThat(rejected.violation().rule()).isEqualTo(Violation.Rule.SIGNATURE);
                        assertThat(rejected.evidence()).content().contains("leader=voter-4");
                    });
        }

        // The exclusion survives a restart, and the liar cannot ask for the lead.
        nodes.remove(REVENUE).stop();
        start(REVENUE);
        assertThat(nodes.get(REVENUE).consortium().excludedLeaders()).containsExactly("voter-4");
        RaftVoter liar =
                nodes.get(LIAR).voter().slot("voter-4").requireRunning().voter();
        for (int node : HONEST) {
            assertThatThrownBy(() -> liar.connections()
                            .transferLeadership(
                                    liar.membership().ledgerGroup(),
                                    RaftPeerId.valueOf("voter-" + node),
                                    RaftPeerId.valueOf("voter-4"),
                                    Duration.ofSeconds(2)))
                    .hasStackTraceContaining("PERMISSION_DENIED");
        }
        complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3));
        assertSameLog();
        assertThat(engine(MARKET).catchUp(Duration.ofSeconds(30))).isTrue();
        assertThat(engine(MARKET).audit(TestActors.AUDITOR).differences()).isEmpty();
    }

    /** Commits an entry on one voter only. The liar's next entry takes the same place on the others. */
    private UUID equivocate(int victim) throws Exception {
        assertSameLog();
        Ledger ledger = nodes.get(LIAR).ledger();
        Leaf barrier = LongStream.range(0, ledger.head().size())
                .mapToObj(ledger::leaf)
                .filter(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8).contains("\"barrier\""))
                .findFirst()
                .orElseThrow();
        LedgerEntry other = ForgedRecord.of(
                        ledger.cipher(), new LedgerEntry(barrier.id(), barrier.publicPart(), barrier.privatePart()))
                .withId(UUID.randomUUID())
                .entry();
        commitOnlyOn(raft(victim).ledger(), term -> new EntryProposal(term, other).encode());
        await(
                "the other history",
                () -> nodes.get(victim).ledger().find(other.id()).isPresent());
        return other.id();
    }

    private static RaftRpcRequestProto requestTo(RaftServer.Division group, String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(sender).toByteString())
                .setReplyId(group.getId().toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(group.getMemberId().getGroupId()))
                .build();
    }

    private static void commitOnlyOn(RaftServer.Division group, LongFunction<ByteString> entryOfTerm)
            throws IOException {
        TermIndex last = group.getRaftLog().getLastEntryTermIndex();
        group.getRaftServer()
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(requestTo(group, "voter-4"))
                        .setLeaderTerm(last.getTerm())
                        .setPreviousLog(last.toProto())
                        .setLeaderCommit(last.getIndex() + 1)
                        .addEntries(LogEntryProto.newBuilder()
                                .setTerm(last.getTerm())
                                .setIndex(last.getIndex() + 1)
                                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                        .setClientId(ClientId.randomId().toByteString())
                                        .setLogData(entryOfTerm.apply(last.getTerm()))))
                        .build());
    }

    private RaftVoter raft(int node) {
        return slot(node).requireRunning().voter();
    }

    private VoterSlot slot(int node) {
        return nodes.get(node).voter().slot("voter-" + node);
    }

    @Test
    void afterAForkOneHistoryGetsReceiptsAndTheOtherNodeStopsAndRejoins() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        UUID other = equivocate(REVENUE);
        Ledger forked = nodes.get(REVENUE).ledger();
        long index = forked.find(other).orElseThrow().index();
        String number = apply("a");

        assertThatThrownBy(() -> forked.receipt(index)).isInstanceOf(LedgerException.class);
        await("the stop", () -> slot(REVENUE).running().isEmpty());
        assertThat(slot(REVENUE).failure()).get().asString().contains("differ from its own");

        // To the others, this looks the same as one member's false claim. They keep the evidence, and go on.
        complete(MARKET, AMR_LI, number, GRANT);
        assertThat(nodes.get(PORTAL).ledger().receipt(index)).isNotNull();
        assertThat(nodes.get(PORTAL).consortium().excludedLeaders()).isEmpty();
        assertThatThrownBy(() ->
                        ForkRecovery.setHistoryAside(ThreeNodeFixture.config(directory(PORTAL)), Clock.systemUTC()))
                .hasMessageContaining("not stopped for a fork");

        // Without the liar, a receipt needs the witness of the node that has rejoined.
        LedgerNodeConfig config = ThreeNodeFixture.config(directory(REVENUE));
        nodes.remove(REVENUE).stop();
        Path evidence = ForkRecovery.setHistoryAside(config, Clock.systemUTC());
        assertThat(evidence.resolve("rejected").toFile().listFiles())
                .anySatisfy(file -> assertThat(file).content().contains("rule=FORK", "index=" + index));
        assertThatThrownBy(() -> ForkRecovery.setHistoryAside(config, Clock.systemUTC()))
                .hasMessageContaining("not stopped for a fork");
        start(REVENUE);
        assertSameLog();
        nodes.remove(LIAR).stop();
        lead(PORTAL);
        complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3));

        assertThat(nodes.get(REVENUE).ledger().find(other)).isEmpty();
        assertThat(nodes.get(REVENUE)
                        .ledger()
                        .receipt(nodes.get(REVENUE).ledger().head().size() - 1))
                .isNotNull();
        assertThat(engine(REVENUE).audit(TestActors.AUDITOR).differences()).isEmpty();
    }

    @Test
    void nodeWithOtherSubjectKeysStopsAndRejoins() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        await(
                "the lead of the keys",
                () -> raft(LIAR).subjectKeyGroup().getInfo().isLeaderReady());
        keys(LIAR).create("p-first");
        await(
                "equal keys",
                () -> raft(REVENUE).subjectKeyGroup().getRaftLog().getLastCommittedIndex()
                        == raft(LIAR).subjectKeyGroup().getRaftLog().getNextIndex() - 1);

        commitOnlyOn(
                raft(REVENUE).subjectKeyGroup(),
                _ -> new SubjectKeyChange.Create(new TreeMap<>(Map.of("p-split", new byte[32]))).encode());
        byte[] key = keys(LIAR).create("p-split");

        await("the stop", () -> slot(REVENUE).running().isEmpty());
        nodes.remove(REVENUE).stop();
        ForkRecovery.setHistoryAside(ThreeNodeFixture.config(directory(REVENUE)), Clock.systemUTC());
        start(REVENUE);
        assertThat(keys(REVENUE).find("p-split")).get().isEqualTo(key);
        assertSameLog();
    }

    @Test
    void rollingUpgradeChangesTheRulesWithoutRejectingAnyRecord() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        byte[] file = new byte[2 * NextRulesProvider.MAX_BYTES];
        new Random(28).nextBytes(file);
        System.arraycopy("%PDF-1.7\n".getBytes(StandardCharsets.US_ASCII), 0, file, 0, 9);
        List<String> numbers = new ArrayList<>(List.of(apply("before")));
        Consumer<String> attach =
                number -> engine(PORTAL).service(DocumentService.class).attach(FOUNDER, number, "plan.pdf", file);
        attach.accept(numbers.getFirst());

        for (int node = LIAR; node >= PORTAL; node--) {
            nodes.remove(node).stop();
            // A new checker discards the state that the old one has saved.
            DataFiles.deleteRecursively(directory(node).resolve("voter-" + node + "/validator"));
            start(node);
            numbers.add(apply("during " + node));
        }
        enrol(writeRoster(3, text -> text.replace("rules 1", "rules 2"), HONEST));

        for (String number : numbers) {
            complete(MARKET, AMR_LI, number, GRANT);
        }
        assertThatThrownBy(() -> attach.accept(numbers.getLast())).hasMessageContaining("consortium.invalid");
        assertSameLog();
        assertThat(NextRulesProvider.IN_USE)
                .filteredOn(state -> state.startsWith(temp))
                .hasSize(4);
        assertThat(nodes.values())
                .allSatisfy(
                        node -> assertThat(node.consortium().rejectedEntries()).isEmpty());
    }

    @Test
    void hugeTermInAReplyDoesNotEndElections() throws Exception {
        RaftServer.Division liar = raft(LIAR).ledger();
        lead(PORTAL);
        liar.getRaftServer()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(requestTo(liar, "voter-1"))
                        .setCandidateTerm(Long.MAX_VALUE)
                        .build());
        assertThat(liar.getInfo().getCurrentTerm()).isEqualTo(Long.MAX_VALUE);

        // The liar now answers every request with that term, both the leader's and a candidate's.
        nodes.remove(PORTAL).stop();
        start(PORTAL);
        owner = MARKET;
        nodes.remove(LIAR).stop();
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        complete(MARKET, AMR_LI, apply("a"), GRANT);
    }

    private SubjectKeyStore keys(int node) {
        return nodes.get(node).voter().subjectKeys();
    }

    /** Commits a change of the subject keys as a modified node would. */
    private void changeKeysAsLiar(ByteString change) throws Exception {
        await(
                "the lead of the keys",
                () -> raft(LIAR).subjectKeyGroup().getInfo().isLeaderReady());
        assertThat(raft(LIAR)
                        .submit(raft(LIAR).membership().subjectKeyGroup(), change, RaftClientRequest.writeRequestType())
                        .get()
                        .isSuccess())
                .isTrue();
    }

    @Test
    void keyIsErasedOnlyAfterEveryOrganisationWithACaseHasConfirmed() throws Exception {
        Map<String, byte[]> permit = new HashMap<>();
        LicenceBundles.withoutHandler()
                .resources()
                .forEach((name, content) -> permit.put(
                        name.replace("licence", "permit"),
                        new String(content, StandardCharsets.UTF_8)
                                .replace("id=\"licence\"", "id=\"permit\"")
                                .getBytes(StandardCharsets.UTF_8)));
        Actor analyst = TestActors.person("p-portal-analyst", "public", Actor.Role.ANALYST);
        Runnable release = () -> engine(PORTAL).models().deploy(analyst, "permit", permit);
        Object line = catchThrowableOfType(EngineException.NotPermitted.class, release::run)
                .details()
                .get("line");
        enrol(writeRoster(2, text -> text.replace("rules 1\n", "rules 1\n" + line + "\n"), HONEST));
        release.run();
        String portals = engine(PORTAL).cases().start(FOUNDER, "permit", LicenceBundles.application(), "a");
        String liars = apply("b");
        String person = FOUNDER.personId();

        assertThatThrownBy(() -> keys(LIAR).erase(person)).isInstanceOf(LedgerException.Invalid.class);
        changeKeysAsLiar(new SubjectKeyChange.Erase(person).encode());
        changeKeysAsLiar(new SubjectKeyChange.Create(new TreeMap<>(Map.of(person, new byte[0]))).encode());
        changeKeysAsLiar(ByteString.copyFromUtf8("no change"));

        // The liar's officers override the holds of all cases, but that counts only for its own.
        ErasureService erasures = engine(LIAR).service(ErasureService.class);
        Actor first = TestActors.person("p-psb-first", "psb", Actor.Role.DATA_OFFICER);
        Actor second = TestActors.person("p-psb-second", "psb", Actor.Role.DATA_OFFICER);
        String id = erasures.request(first, liars, person, ErasureService.LegalBasis.COURT_ORDER, true);
        assertThat(erasures.confirm(second, id).state()).isEqualTo(ErasureService.State.CONFIRMED);
        assertThatThrownBy(() -> keys(LIAR).erase(person)).isInstanceOf(LedgerException.Invalid.class);
        for (int node : HONEST) {
            keys(node).create("later-" + node);
            assertThat(keys(node).find(person)).isPresent();
        }

        ErasureService portal = engine(PORTAL).service(ErasureService.class);
        portal.confirm(
                TestActors.person("p-second", "public", Actor.Role.DATA_OFFICER),
                portal.request(
                        TestActors.person("p-first", "public", Actor.Role.DATA_OFFICER),
                        portals,
                        person,
                        ErasureService.LegalBasis.COURT_ORDER,
                        true));
        await(
                "the erasure",
                () -> nodes.keySet().stream().allMatch(node -> keys(node).isErased(person)));
        await("its record", () -> erasures.get(first, id).state() == ErasureService.State.ERASED);
        assertThat(nodes.get(MARKET).consortium().rejectedEntries()).isEmpty();
    }

    @Test
    void liarCannotChangeTheVotersAndIsRemoved() throws Exception {
        owner = MARKET;
        enrol(writeRoster(2, UnaryOperator.identity(), HONEST));
        String number = apply("a");

        // The honest voters never store a configuration without one of them, and go on once the liar is shut out.
        RaftVoter liar = raft(LIAR);
        List<RaftPeer> withoutPortal = liar.membership().others("voter-1");
        Thread attempt = Thread.ofPlatform().daemon().start(() -> {
            try {
                liar.setVoters(liar.membership().ledgerGroup(), withoutPortal);
            } catch (IOException | InterruptedException refused) {
                // as expected
            }
        });
        await(
                "the attempt",
                () -> !liar.ledger().getRaftConf().getPreviousPeers().isEmpty());
        attempt.join(Duration.ofSeconds(3));
        nodes.remove(LIAR).stop();
        lead(PORTAL);
        assertThat(HONEST)
                .allSatisfy(node -> assertThat(raft(node).ledger().getRaftConf().getCurrentPeers())
                        .hasSize(4));

        List<String> removal = List.of("remove voter-4");
        Actor second = TestActors.person("p-tax-admin", "tax", Actor.Role.ADMINISTRATOR);
        String request = engine(MARKET)
                .service(ClusterNodeService.class)
                .propose(TestActors.person("p-amr-admin", "amr", Actor.Role.ADMINISTRATOR), removal);
        assertThat(engine(REVENUE).catchUp(Duration.ofSeconds(30))).isTrue();
        Runnable confirm =
                () -> engine(REVENUE).service(ClusterNodeService.class).confirm(second, request, removal);
        Object line = catchThrowableOfType(EngineException.NotPermitted.class, confirm::run)
                .details()
                .get("line");
        enrol(writeRoster(3, text -> text.replace("rules 1\n", "rules 1\n" + line + "\n"), HONEST));
        confirm.run();
        await(
                "three voters",
                () -> HONEST.stream()
                        .allMatch(node -> raft(node).currentVoters().size() == 3));
        enrol(writeRoster(4, text -> text.substring(0, text.indexOf("member police")), HONEST));
        complete(MARKET, AMR_LI, number, GRANT);
        complete(REVENUE, TAX_ZHAO, number, Map.of("quota", 3));
        assertSameLog();
    }
}
