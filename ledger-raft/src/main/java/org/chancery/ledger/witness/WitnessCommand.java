package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.Judges;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.Siblings;
import org.chancery.ledger.verify.VerifierKey;

/**
 * {@code witness --org NAME (--log URL | --listen PORT) …}: a standalone witness, for parties that do not want to rely
 * on the log's operator.
 *
 * <p>Exit codes: 0 success; 1 {@code --once} could not cosign, found a fork with a peer or could not issue a
 * conformance statement; 2 could not start; 3 {@code --once} succeeded, but a peer could not be compared.
 */
public final class WitnessCommand {

    private static final String KEYS = "logs.vkey";
    private static final int ENDED = 0;
    private static final int NOT_COSIGNED = 1;
    private static final int NOT_STARTED = 2;
    private static final int NOT_COMPARED = 3;

    private final Words words;
    private final PrintStream out;
    private final PrintStream err;
    private final Optional<Judges> judges;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** @param judges creates conformance checkers; without it the witness only cosigns */
    WitnessCommand(Locale locale, PrintStream out, PrintStream err, Optional<Judges> judges) {
        this.words = new Words(locale);
        this.out = out;
        this.err = err;
        this.judges = judges;
    }

    /** Runs a witness that only cosigns. */
    public static void main(String[] arguments) {
        System.exit(start(List.of(arguments), Optional.empty()));
    }

    /**
     * Runs the command with the process's standard streams.
     *
     * @return the exit code
     */
    public static int start(List<String> arguments, Optional<Judges> judges) {
        // By default the JDK server waits forever for an incomplete request.
        System.setProperty("sun.net.httpserver.maxReqTime", "30");
        System.setProperty("sun.net.httpserver.maxRspTime", "30");
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        WitnessCommand command = new WitnessCommand(Locale.getDefault(), out, err, judges);
        Runtime.getRuntime().addShutdownHook(new Thread(command::stop));
        return command.run(Path.of(""), arguments);
    }

    /** Makes {@link #run} return. */
    void stop() {
        stopped.countDown();
    }

    /** @param folder the base for relative paths */
    int run(Path folder, List<String> arguments) {
        try {
            WitnessOptions options = WitnessOptions.of(arguments);
            Path data = folder.resolve(options.data());
            List<VerifierKey> trusted = withShards(keys(folder, data, options), options.logs());
            try (Witness witness = Witness.open(data, options.org(), trusted, Clock.systemUTC())) {
                out.println(words.say(
                        "ready",
                        options.org(),
                        witness.key().text(),
                        data,
                        witness.lawfulnessKey().text()));
                return serve(witness, options);
            }
        } catch (WitnessOptions.Refused e) {
            err.println(e.say(words));
            if (e.aboutOptions()) {
                err.println(words.say("usage", WitnessOptions.DEFAULT_DATA, KEYS));
            }
            return NOT_STARTED;
        } catch (LedgerException e) {
            err.println(words.say("error.start", e.getMessage()));
            return NOT_STARTED;
        }
    }

    private int serve(Witness witness, WitnessOptions options) throws WitnessOptions.Refused {
        Optional<WitnessServer> server = Optional.empty();
        if (options.listen().isPresent()) {
            server = Optional.of(listen(witness, options.listen().get()));
        }
        try {
            return options.logs().isEmpty() ? untilStopped() : follow(witness, options);
        } finally {
            server.ifPresent(WitnessServer::close);
        }
    }

    private WitnessServer listen(Witness witness, InetSocketAddress address) throws WitnessOptions.Refused {
        try {
            WitnessServer server = WitnessServer.start(witness, address);
            out.println(words.say("listening", address.getHostString() + ":" + server.port()));
            return server;
        } catch (IOException e) {
            throw new WitnessOptions.Refused("error.listen", address, String.valueOf(e.getMessage()));
        }
    }

    private int untilStopped() {
        pause(Long.MAX_VALUE);
        return ENDED;
    }

    private int follow(Witness witness, WitnessOptions options) {
        Web web = new Web();
        Map<Following, Sayings> logs = new LinkedHashMap<>();
        try {
            for (URI address : options.logs()) {
                out.println(words.say("following", address));
                logs.put(
                        new Following(witness, web, address, options.peers(), judges, Clock.systemUTC()),
                        new Sayings(words, out, err));
            }
            do {
                List<Integer> codes = new ArrayList<>();
                for (Map.Entry<Following, Sayings> log : logs.entrySet()) {
                    codes.add(look(witness, log.getKey(), log.getValue(), options.once()));
                }
                if (options.once()) {
                    return codes.contains(NOT_COSIGNED) ? NOT_COSIGNED : Collections.max(codes);
                }
            } while (!pause(options.every().toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            logs.keySet().forEach(Following::close);
        }
        return ENDED;
    }

    /** @return the exit code for {@code --once} */
    private static int look(Witness witness, Following following, Sayings sayings, boolean once)
            throws InterruptedException {
        boolean good = sayings.look(following.look());
        List<Comparisons.Standing> peers = following.compare();
        sayings.peers(peers);
        sayings.splitViews(witness.logs());
        if (!once) {
            sayings.opinion(following);
            return ENDED;
        }
        following.awaitOpinion();
        return sayings.opinion(following) && good ? compared(peers, sayings) : NOT_COSIGNED;
    }

    /** Adds the keys of the followed shards, which use their main ledger's keys. */
    private static List<VerifierKey> withShards(List<VerifierKey> given, List<URI> logs) {
        Set<VerifierKey> all = new LinkedHashSet<>(given);
        logs.stream()
                .flatMap(log -> Following.shard(log).stream())
                .flatMap(shard -> given.stream().map(key -> Siblings.of(key.name(), shard)))
                .forEach(origin -> all.addAll(Siblings.keys(given, origin)));
        return List.copyOf(all);
    }

    /** A peer that cannot be compared may hold another history, so it does not count as agreeing. */
    private static int compared(List<Comparisons.Standing> peers, Sayings sayings) {
        if (peers.stream().anyMatch(one -> one.found() instanceof PeerComparison.Found.Contradiction)) {
            return NOT_COSIGNED;
        }
        if (peers.stream().allMatch(one -> one.found().isCompared())) {
            return ENDED;
        }
        sayings.notCompared(peers);
        return NOT_COMPARED;
    }

    /** @return whether to stop */
    private boolean pause(long millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private static List<VerifierKey> keys(Path folder, Path data, WitnessOptions options)
            throws WitnessOptions.Refused {
        if (options.key().isPresent()) {
            return List.of(key(options.key().get()));
        }
        Path file = options.keyFile().map(folder::resolve).orElse(data.resolve(KEYS));
        List<VerifierKey> keys = new ArrayList<>();
        if (Files.exists(file) || options.keyFile().isPresent()) {
            for (String line : read(file).lines().toList()) {
                if (!line.isBlank() && !line.startsWith("#")) {
                    keys.add(key(line.strip()));
                }
            }
        }
        if (keys.isEmpty()) {
            throw new WitnessOptions.Refused("error.keys", file);
        }
        return keys;
    }

    private static VerifierKey key(String text) throws WitnessOptions.Refused {
        try {
            return VerifierKey.parse(text);
        } catch (MalformedTextException e) {
            throw new WitnessOptions.Refused("error.key", text);
        }
    }

    private static String read(Path file) throws WitnessOptions.Refused {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new WitnessOptions.Refused("error.read", file, e.getClass().getSimpleName());
        }
    }
}
