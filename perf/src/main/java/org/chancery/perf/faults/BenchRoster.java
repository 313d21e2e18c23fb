package org.chancery.perf.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.validation.RecordValidator;
import org.chancery.ledger.raft.consortium.RosterFile;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;

/** Writes and signs a roster for the nodes of a benchmark. */
public final class BenchRoster {

    private final Path keys;
    private final StringBuilder text;
    private final List<LogKeyAdmin.Officer> officers = new ArrayList<>();
    private final List<Path> nodes;

    /**
     * @param nodes their data directories
     * @param keys the directory for the officers' keys
     */
    public BenchRoster(int number, List<Path> nodes, Path keys) {
        this.nodes = nodes;
        this.keys = keys;
        text = new StringBuilder("chancery-members v1\nlog %s\nnumber %d\nrules %d\n"
                .formatted(MultiProcessCluster.ORIGIN, number, RecordValidator.RULES));
    }

    /** @param ownNodes positions in the list of nodes */
    public BenchRoster addMember(String name, List<Integer> ownNodes, List<String> departments, List<String> services) {
        text.append("member %s\nhost %1$s.example\n".formatted(name));
        for (int node : ownNodes) {
            String voter = "voter-" + (node + 1);
            text.append("node %s %s\n"
                    .formatted(voter, RosterFile.nodeKeys(nodes.get(node)).get(voter)));
        }
        departments.forEach(department -> text.append("department " + department + "\n"));
        services.forEach(service -> text.append("service " + service + "\n"));
        for (String officer : List.of(name + "-a", name + "-b")) {
            officers.add(new LogKeyAdmin.Officer(officer, keys.resolve(officer + ".p12")));
            text.append("officer " + LogKeyAdmin.loadOrCreateOfficerKey(officers.getLast()) + "\n");
        }
        return this;
    }

    /** Gives the signed roster to every node. The leader records it within a few seconds. */
    public void distribute() throws IOException {
        RosterFile roster = new RosterFile(Files.writeString(keys.resolve("roster"), text));
        officers.forEach(officer -> roster.sign(note -> OfficerSignatures.sign(officer, note)));
        for (Path directory : nodes) {
            Files.copy(roster.file(), RosterFile.in(directory).file(), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
