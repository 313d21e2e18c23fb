package org.chancery.ledger.raft;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.ledger.LedgerException;

/**
 * Normalises the group keys in join responses, so that {@link Admissions} can compare them like other files. Each
 * member wraps the keys differently, and a member being replaced lacks the latest one.
 *
 * @param self the joining node
 * @param list its node list file
 */
record AdmittedGroupKeys(GroupKeys.Member self, Path list) {

    /** Returns the path of the group key file in a response. */
    String path() {
        return self.id() + "/keys/" + self.folder().groupKeys().getFileName();
    }

    /**
     * Gives responses with equal keys equal bytes. A removed member counts as agreeing with the remaining members if
     * they agree and its keys are a prefix of theirs. Without their agreement, its response is dropped.
     *
     * @param answers responses by member
     */
    void makeAlike(Map<String, Map<String, byte[]>> answers) {
        Set<String> gone = answers.keySet().stream()
                .filter(member -> isGone(member, answers.get(member)))
                .collect(Collectors.toSet());
        Map<List<Map.Entry<Long, ByteBuffer>>, byte[]> ofStaying = new HashMap<>();
        answers.forEach((member, files) -> {
            if (!gone.contains(member)) {
                files.computeIfPresent(
                        path(), (path, file) -> ofStaying.computeIfAbsent(GroupKeys.given(self, file), same -> file));
            }
        });
        if (ofStaying.size() != 1) {
            answers.keySet().removeAll(gone);
            return;
        }
        ofStaying.forEach((keys, file) -> gone.forEach(member -> answers.get(member)
                .computeIfPresent(
                        path(),
                        (path, own) ->
                                Collections.indexOfSubList(keys, GroupKeys.given(self, own)) == 0 ? file : own)));
    }

    /** Uses the member's own node list, so that no member can disqualify another. */
    private boolean isGone(String member, Map<String, byte[]> files) {
        try {
            String text = new String(files.get(list.getFileName().toString()), StandardCharsets.UTF_8);
            return ClusterFile.parse(list, text).isGone(member);
        } catch (LedgerException | IllegalArgumentException noList) {
            return false;
        }
    }
}
