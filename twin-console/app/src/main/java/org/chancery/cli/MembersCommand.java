package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.SortedMap;
import org.chancery.OfflineNode;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.raft.consortium.RosterFile;
import org.chancery.ledger.raft.group.ForkRecovery;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;
import org.chancery.ledger.verify.SignedRoster;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands with which officers prepare a roster. They do not contact a node; the leader records the signed file. */
@Command(
        name = "members",
        description = "Prepare and sign the roster of the organisations that share the ledger, or recover from a fork.")
final class MembersCommand {

    private final CliTerminal terminal;

    MembersCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "nodes", description = "Print the `node` lines that a roster of this cluster must have.")
    void printNodes(@Mixin NodeOptions options) throws IOException {
        try (OfflineNode node = options.loadExisting(terminal)) {
            node.ledgerConfig(); // unlocks the key of a single node
            SortedMap<String, String> keys = RosterFile.nodeKeys(options.data);
            if (keys.isEmpty()) {
                throw terminal.failure("members.no-nodes", options.data);
            }
            keys.forEach((voter, key) -> terminal.out().println("node " + voter + " " + key));
        }
    }

    @Command(name = "sign", description = "Add officers' signatures to a roster. Read the file first.")
    void sign(
            @Parameters(paramLabel = "FILE", description = "The roster.") Path file,
            @Mixin KeysCommand.OfficerOptions signers) {
        RosterFile roster = new RosterFile(file);
        signers.officers.forEach(officer -> roster.sign(text -> OfficerSignatures.sign(officer, text)));
        SignedRoster signed = roster.read();
        List<MemberRoster.Member> done = signed.signers(signed.roster());
        signed.roster()
                .members()
                .forEach(member ->
                        terminal.print(done.contains(member) ? "members.signed" : "members.unsigned", member.name()));
        terminal.print(signed.roster().number() == 1 ? "members.next.first" : "members.next.later");
    }

    @Command(
            name = "rejoin",
            description = "After a fork, move a stopped node's history aside. It then copies that of the others.")
    void rejoin(@Mixin NodeOptions options) throws IOException {
        try (OfflineNode node = options.loadExisting(terminal);
                DataDirectory _ = DataDirectory.acquire(options.data)) {
            terminal.print("members.rejoin", ForkRecovery.setHistoryAside(node.ledgerConfig(), Clock.systemUTC()));
        }
    }
}
