package org.chancery.demo.office;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.Violation;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.consortium.RosterFile;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;
import org.chancery.startup.DataDirectory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.EventListener;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Enrols the organisations of {@code chancery demo consortium} as their officers would, and lets each of them lie. */
@Conditional(DemoConsortium.HasMembersFile.class)
class DemoConsortium {

    private static final String FILE = "demo-members";

    /** The roster's lines for all but the portal, which has the remaining departments and services. */
    private static final Map<String, List<String>> OWNED = Map.of(
            "market",
            List.of(
                    "department amr",
                    "department seal",
                    "service est",
                    "service registration-change",
                    "service registration-close"),
            "tax",
            List.of("department tax", "service tax-audit"),
            "social-security",
            List.of("department hpf", "department hrss", "department nhsa"));

    static final class HasMembersFile implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Files.exists(Path.of(context.getEnvironment().getProperty("chancery.data", "data"), FILE));
        }
    }

    private final Engine engine;
    private final ShardedEngine shards;
    private final LedgerNode node;
    private final AccountStore accounts;
    private final Path data;

    DemoConsortium(Engine engine, ShardedEngine shards, LedgerNode node, AccountStore accounts, DataDirectory data) {
        this.engine = engine;
        this.shards = shards;
        this.node = node;
        this.accounts = accounts;
        this.data = data.path();
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().daemon().name("demo-consortium").start(this::enrolWhenLeading);
    }

    /** Only the leader knows that it has deployed the services, which a shared ledger would refuse. */
    private void enrolWhenLeading() {
        while (!engine.ledger().memberScope().isShared()) {
            if (engine.availability() == EngineAvailability.OPEN
                    && accounts.findByUsername(DemoAccounts.WORKER).isPresent()
                    && !Files.exists(RosterFile.in(data).file())) {
                shards.awaitDeployment();
                try {
                    writeRoster();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
    }

    private void writeRoster() throws IOException {
        List<String> portal = Stream.concat(
                        DemoAccounts.ALL.stream().map(DemoAccounts.DemoUser::organisation), Stream.of("it"))
                .map("department "::concat)
                .filter(line -> OWNED.values().stream().noneMatch(lines -> lines.contains(line)))
                .distinct()
                .toList();
        List<String> lines = new ArrayList<>(
                List.of("chancery-members v1", "log " + engine.ledger().status().origin(), "number 1", "rules 1"));
        List<LogKeyAdmin.Officer> officers = new ArrayList<>();
        Iterator<Map.Entry<String, String>> keys =
                RosterFile.nodeKeys(data).entrySet().iterator();
        for (String member : Files.readAllLines(data.resolve(FILE))) {
            String name = member.split(" ")[0];
            Map.Entry<String, String> key = keys.next();
            lines.addAll(List.of(
                    "member " + name, "host " + member.split(" ")[1], "node " + key.getKey() + " " + key.getValue()));
            lines.addAll(OWNED.getOrDefault(name, portal));
            for (String officer : List.of(name + "-1", name + "-2")) {
                officers.add(new LogKeyAdmin.Officer(officer, data.resolveSibling(officer + ".p12")));
                lines.add("officer " + LogKeyAdmin.loadOrCreateOfficerKey(officers.getLast()));
            }
        }
        RosterFile roster =
                new RosterFile(Files.writeString(data.resolveSibling("members.txt"), String.join("\n", lines) + "\n"));
        officers.forEach(officer -> roster.sign(text -> OfficerSignatures.sign(officer, text)));
        Files.copy(roster.file(), RosterFile.in(data).file());
    }

    /**
     * Takes the lead, and proposes another organisation's latest signed record once more under a new id.
     *
     * @return why the members have rejected it; empty if there is no such record yet
     * @throws LedgerException if this node does not get the lead
     */
    Optional<Violation> lie() {
        Ledger ledger = engine.ledger();
        String own = ledger.memberScope().member().orElseThrow().name();
        try {
            LongStream.iterate(ledger.head().size() - 1, index -> index >= 0, index -> index - 1)
                    .mapToObj(ledger::leaf)
                    .filter(leaf -> !JsonCodec.parse(ledger.record(leaf))
                            .path("executor")
                            .asString(own)
                            .equals(own))
                    .findFirst()
                    .ifPresent(leaf -> node.proposeUnchecked(withNewId(leaf, ledger.cipher())));
            return Optional.empty();
        } catch (LedgerException.Invalid rejected) {
            return Optional.of(rejected.violation());
        }
    }

    private static LedgerEntry withNewId(Leaf leaf, GroupCipher cipher) {
        UUID id = UUID.randomUUID();
        byte[] rows = cipher.encrypt(id, cipher.decrypt(leaf.id(), leaf.privatePart()));
        String text = new String(leaf.publicPart(), StandardCharsets.UTF_8)
                .replace(RecordId.format(leaf.id()), RecordId.format(id))
                .replace(Sha256.base64Url(leaf.privatePart()), Sha256.base64Url(rows));
        return new LedgerEntry(id, text.getBytes(StandardCharsets.UTF_8), rows);
    }
}
