package org.chancery.ledger.raft.cluster;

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
import org.chancery.ledger.raft.keys.GroupKeyRing;
import org.chancery.ledger.raft.membership.ClusterFile;

/**
 * Normalises the group keys in join responses, so that {@link JoinResponses} can compare them like other files. Each
 * member wraps the keys differently, and a member being replaced lacks the latest one.
 *
 * @param self the joining node
 * @param clusterFile its node list file
 */
record JoinGroupKeyNormalizer(GroupKeyRing.Member self, Path clusterFile) {

    /** Returns the path of the group key file in a response. */
    String path() {
        return self.id() + "/keys/" + self.directory().groupKeys().getFileName();
    }

    /**
     * Gives responses with equal keys equal bytes. A removed member counts as agreeing with the remaining members if
     * they agree and its keys are a prefix of theirs. Without their agreement, its response is dropped.
     *
     * @param responses responses by member
     */
    void normalize(Map<String, Map<String, byte[]>> responses) {
        Set<String> removed = responses.keySet().stream()
                .filter(member -> isRemoved(member, responses.get(member)))
                .collect(Collectors.toSet());
        Map<List<Map.Entry<Long, ByteBuffer>>, byte[]> remainingKeys = new HashMap<>();
        responses.forEach((member, files) -> {
            if (!removed.contains(member)) {
                files.computeIfPresent(
                        path(),
                        (path, file) ->
                                remainingKeys.computeIfAbsent(GroupKeyRing.unwrapFile(self, file), same -> file));
            }
        });
        if (remainingKeys.size() != 1) {
            responses.keySet().removeAll(removed);
            return;
        }
        remainingKeys.forEach((keys, file) -> removed.forEach(member -> responses
                .get(member)
                .computeIfPresent(
                        path(),
                        (path, own) -> Collections.indexOfSubList(keys, GroupKeyRing.unwrapFile(self, own)) == 0
                                ? file
                                : own)));
    }

    /** Uses the member's own node list, so that no member can disqualify another. */
    private boolean isRemoved(String member, Map<String, byte[]> files) {
        try {
            String text = new String(files.get(clusterFile.getFileName().toString()), StandardCharsets.UTF_8);
            return ClusterFile.parse(clusterFile, text).isRemoved(member);
        } catch (LedgerException | IllegalArgumentException noList) {
            return false;
        }
    }
}
