package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.chancery.console.FakeShardRegistry;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * A third party mirrors a growing log over HTTP, written by three voters and cosigned by two witnesses, and rejects any
 * tampered data.
 */
@Requires(Tool.GO)
@Tag(Suite.INTEROP)
class MirroredLogIT {

    private static final String ORIGIN = "chancery.test/mirrored";

    /** More than 65,536, so that level 1 has a full tile. */
    private static final int LEAVES = 66_100;

    private static final int PROVEN = 1_000;
    private static final int SIZES = 100;
    private static final Instant NOW = Instant.parse("2026-11-23T00:00:00Z");
    private static final List<String> NO_WITNESSES = List.of();

    @TempDir
    private static Path temp;

    private static final long seed = TestSeed.get();
    private final Random random = new Random(seed);
    private static GoMirrorClient go;
    private static LedgerNode quorum;
    private static TamperingLedgerProxy server;
    private static Tomcat tomcat;
    private static String address;
    private static volatile boolean growing = true;
    private static Thread growth;

    @BeforeAll
    static void serve() throws Exception {
        go = GoMirrorClient.build(temp);
        LedgerNodeConfig config = LedgerNodeConfig.singleMachine(ORIGIN, temp.resolve("data"));
        LedgerNode.start(config).close(); // creates the keys
        fillStores();
        quorum = LedgerNode.start(config);
        server = new TamperingLedgerProxy(quorum.ledger());
        startServer(server.asLedger());
        growth = Thread.ofPlatform().daemon().start(MirroredLogIT::grow);
    }

    /** Writes directly to the stores, like a voter copying from a peer; appending through Raft would take a minute. */
    private static void fillStores() throws IOException {
        Random content = new Random(seed);
        try (LogStore store = LogStore.open(store("voter-1"))) {
            for (int i = 0; i < LEAVES; i++) {
                byte[] entry = new byte[content.nextInt(80)];
                content.nextBytes(entry);
                store.appendCopy(new UUID(seed, i), 1, entry, new byte[0]);
            }
        }
        for (Path copy : List.of(store("voter-2"), store("voter-3"), temp.resolve("other"))) {
            copyDirectory(store("voter-1"), copy);
        }
    }

    private static Path store(String voter) {
        return temp.resolve("data").resolve(voter).resolve("store");
    }

    private static void copyDirectory(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static void startServer(Ledger ledger) throws Exception {
        Engine engine = (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (proxy, method, requested) -> {
                    assertThat(method.getName()).isEqualTo("ledger");
                    return ledger;
                });
        GenericWebApplicationContext web = new GenericWebApplicationContext();
        web.registerBean(
                PublicLogController.class,
                () -> new PublicLogController(
                        engine,
                        FakeShardRegistry.only(engine),
                        new LogKeyFile(temp.resolve("data/log.vkey"), LogKeyAdmin::history)));
        tomcat = new Tomcat();
        tomcat.setBaseDir(temp.resolve("tomcat").toString());
        tomcat.setPort(0);
        Context context = tomcat.addContext("", temp.toString());
        Tomcat.addServlet(context, "web", new DispatcherServlet(web));
        context.addServletMappingDecoded("/", "web");
        tomcat.start();
        address = "http://127.0.0.1:" + tomcat.getConnector().getLocalPort();
    }

    /** Appends continuously, slowly enough for the mirror to keep up. */
    private static void grow() {
        Ledger ledger = quorum.ledger();
        while (growing) {
            UUID id = UUID.randomUUID();
            try {
                ledger.append(
                        new LedgerEntry(id, ("{\"id\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8), new byte[0]),
                        ledger.writableTerm().orElse(0L));
            } catch (LedgerException busy) {
                assertThat(busy).isNotInstanceOf(LedgerException.DamagedStore.class);
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        growing = false;
        growth.join();
        tomcat.stop();
        tomcat.destroy();
        quorum.close();
    }

    @AfterEach
    void resetTampering() {
        server.setTampering(new TamperingLedgerProxy.Tampering() {});
    }

    @Test
    void wholeLogIsMirroredAndProvenAndContinuesFromWhatWasShown() throws Exception {
        Path mirror = temp.resolve("mirror");
        GoMirrorClient.Outcome first = mirror(mirror, witnesses());
        System.out.print("MirroredLogIT: " + first.output());
        assertThat(first.status()).as(first.output()).isZero();
        assertThat(first.output())
                .startsWith(ORIGIN + ": 3 signatures, ")
                .contains(", " + PROVEN + " proven, " + SIZES + " older sizes; grown to ");
        assertThat(mirror.resolve("tile/1/000"))
                .as("a full tile of the second level")
                .hasSize(256 * 32);
        assertThat(mirror(mirror, witnesses()).status()).as("a second visit").isZero();
    }

    @Test
    void flippedBitInATileOrABundleIsRejected() throws Exception {
        for (int level : new int[] {0, 1}) {
            long place = level == 0 ? random.nextInt(LEAVES / 256) : 0;
            assertFreshMirrorRejects("tile/" + level + "/", new TamperingLedgerProxy.Tampering() {
                @Override
                public byte[] tile(int requested, long index, int width, byte[] original) {
                    return requested == level && index == place ? flipBit(original) : original;
                }
            });
        }
        int bundle = random.nextInt(LEAVES / 256);
        // a flip in an entry changes the root; a flip in a length makes the bundle malformed
        assertFreshMirrorRejects("entries", new TamperingLedgerProxy.Tampering() {
            @Override
            public byte[] entries(long index, int width, byte[] original) {
                return index == bundle ? flipBit(original) : original;
            }
        });
    }

    @Test
    void anotherRootIsRejectedWhoeverSignedIt() throws Exception {
        assertFreshMirrorRejects(
                "checkpoint: invalid signature for key", alteringLine(3, line -> "A".repeat(43) + "="));
        LogSigningKeys key = LogSigningKeys.open(temp.resolve("data/voter-1/keys/log.p12"), ORIGIN);
        Checkpoint other;
        try (LogStore small = LogStore.open(temp.resolve("small"))) {
            small.append(new UUID(0, 0), 1, 0, new byte[] {1}, new byte[0]);
            other = key.sign(new TreeHead(LEAVES, small.head().root()), NOW);
        }
        assertRejected(
                "the entries do not lead to the signed root",
                NO_WITNESSES,
                temp.resolve("signed"),
                servingCheckpoint(other));
    }

    @Test
    void checkpointThatAWitnessDidNotSignIsRejected() throws Exception {
        assertFreshMirrorRejects("checkpoint: invalid signature for key", new TamperingLedgerProxy.Tampering() {
            @Override
            public Checkpoint published(Checkpoint original) {
                // corrupt the last line, which is a witness's signature
                int at = original.note().length() - 20;
                char wrong = original.note().charAt(at) == 'A' ? 'B' : 'A';
                return with(
                        original,
                        original.note().substring(0, at)
                                + wrong
                                + original.note().substring(at + 1));
            }
        });
    }

    /**
     * Both are self-consistent and signed by the log's key; only a client with an earlier checkpoint can detect them.
     */
    @Test
    void secondLogUnderTheSameNameAndAnOlderStateAreRejected() throws Exception {
        Path previous = temp.resolve("kept");
        assertThat(mirror(previous, witnesses()).status()).isZero();
        LogSigningKeys key = LogSigningKeys.open(temp.resolve("data/voter-1/keys/log.p12"), ORIGIN);
        try (LogStore other = LogStore.open(temp.resolve("other"))) {
            Checkpoint older = key.sign(other.head(), NOW);
            assertRejected(
                    "the log went back", NO_WITNESSES, onlyCheckpoint(previous, "back"), servingCheckpoint(older));
            long size = awaitGrowthBeyond(previous);
            for (long i = other.head().size(); i < size; i++) {
                other.appendCopy(new UUID(7, i), 1, new byte[] {'x'}, new byte[0]);
            }
            Checkpoint split = key.sign(other.head(), NOW);
            assertRejected(
                    "consistency",
                    NO_WITNESSES,
                    onlyCheckpoint(previous, "split"),
                    new TamperingLedgerProxy.Tampering() {
                        @Override
                        public byte[] tile(int level, long index, int width, byte[] original) {
                            return other.tile(level, index, width);
                        }

                        @Override
                        public Checkpoint published(Checkpoint original) {
                            return split;
                        }
                    });
        }
    }

    private static long awaitGrowthBeyond(Path mirror) throws Exception {
        long previous =
                Long.parseLong(Files.readAllLines(mirror.resolve("checkpoint")).get(1));
        while (quorum.ledger().head().size() <= previous) {
            LockSupport.parkNanos(5_000_000);
        }
        return quorum.ledger().head().size();
    }

    private static Path onlyCheckpoint(Path mirror, String name) throws Exception {
        Path fresh = Files.createDirectory(temp.resolve(name));
        return Files.copy(mirror.resolve("checkpoint"), fresh.resolve("checkpoint"))
                .getParent();
    }

    private static TamperingLedgerProxy.Tampering servingCheckpoint(Checkpoint checkpoint) {
        return new TamperingLedgerProxy.Tampering() {
            @Override
            public Checkpoint published(Checkpoint original) {
                return checkpoint;
            }
        };
    }

    private static TamperingLedgerProxy.Tampering alteringLine(int line, UnaryOperator<String> change) {
        return new TamperingLedgerProxy.Tampering() {
            @Override
            public Checkpoint published(Checkpoint original) {
                String[] lines = original.note().split("\n", -1);
                lines[line - 1] = change.apply(lines[line - 1]);
                return with(original, String.join("\n", lines));
            }
        };
    }

    private static Checkpoint with(Checkpoint original, String note) {
        return new Checkpoint(original.origin(), original.head(), original.signedAt(), note);
    }

    private byte[] flipBit(byte[] original) {
        byte[] altered = original.clone();
        altered[random.nextInt(altered.length)] ^= (byte) (1 << random.nextInt(8));
        return altered;
    }

    private static List<String> witnesses() {
        return quorum.ledger().witnesses().status().stream()
                .map(WitnessStatus::verifierKey)
                .toList();
    }

    private static void assertFreshMirrorRejects(String reason, TamperingLedgerProxy.Tampering tampering)
            throws Exception {
        assertRejected(reason, witnesses(), temp.resolve("lied-to-" + UUID.randomUUID()), tampering);
    }

    private static void assertRejected(
            String reason, List<String> witnesses, Path directory, TamperingLedgerProxy.Tampering tampering)
            throws Exception {
        server.setTampering(tampering);
        GoMirrorClient.Outcome outcome = mirror(directory, witnesses);
        assertThat(outcome.status()).as(outcome.output()).isEqualTo(1);
        assertThat(outcome.output()).startsWith("refused: ").contains(reason);
        System.out.print("MirroredLogIT: " + outcome.output());
    }

    private static GoMirrorClient.Outcome mirror(Path directory, List<String> witnesses) throws Exception {
        return go.mirror(address, quorum.verifierKey(), directory, seed, PROVEN, SIZES, witnesses);
    }
}
