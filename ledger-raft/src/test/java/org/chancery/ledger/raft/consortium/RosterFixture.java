package org.chancery.ledger.raft.consortium;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.OfficerSignatures;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.verify.SignedRoster;

/** Writes and signs rosters of organisations {@code org-1} …, each with one node and two officers. */
record RosterFixture(Path directory) {

    static final String LOG = "chancery.test/main";

    MemberKey key(int member) {
        return MemberKey.loadOrCreate(directory.resolve("member-" + member + ".p12"), "voter-" + member);
    }

    LogKeyAdmin.Officer officer(String name) {
        return new LogKeyAdmin.Officer(name, directory.resolve(name + ".p12"));
    }

    String text(int number, int members) {
        StringBuilder text =
                new StringBuilder("chancery-members v1\nlog %s\nnumber %s\nrules 1\n".formatted(LOG, number));
        for (int member = 1; member <= members; member++) {
            text.append("""
                    member org-%s
                    host org-%1$s.example
                    node voter-%1$s %s
                    department dept-%1$s
                    officer %s
                    officer %s
                    """.formatted(
                            member,
                            MemberKey.rosterKey(key(member).certificate()),
                            LogKeyAdmin.loadOrCreateOfficerKey(officer(member + "a")),
                            LogKeyAdmin.loadOrCreateOfficerKey(officer(member + "b"))));
        }
        return text.toString();
    }

    /** @param officers their names, such as {@code 1a 1b} for both officers of {@code org-1} */
    SignedRoster sign(String text, String officers) throws IOException {
        RosterFile file = new RosterFile(Files.writeString(directory.resolve("members.txt"), text));
        for (String name : officers.split(" ")) {
            file.sign(note -> OfficerSignatures.sign(officer(name), note));
        }
        return file.read();
    }
}
