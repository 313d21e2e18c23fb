package org.chancery.features.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.features.voting.belenios.ProtocolException.Reason;
import org.chancery.features.voting.board.BoardEntry;
import org.chancery.features.voting.board.BulletinBoard;
import org.chancery.features.voting.engine.VotingModule;
import org.junit.jupiter.api.Test;

class VotingMessagesTest {

    private static final String BUNDLE = new VotingModule().messageBundles().getFirst();
    private static final Pattern KEY = Pattern.compile(
            "(?<!@Command\\(|value = )\"((?:elections?|booth|trustee|paper|board|verify-election)\\.[a-z.-]+[a-z])\"");

    @Test
    void everyKeyAndEnumValueHasATextInBothLanguages() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(Reason.values()).forEach(reason -> keys.add(reason.messageKey()));
        Stream.of(ElectionService.Phase.values()).forEach(phase -> keys.add("election.phase." + phase));
        Stream.of(BoardEntry.Type.values())
                .filter(type -> type != BoardEntry.Type.BALLOT)
                .forEach(type -> keys.add("board.entry." + type));
        for (BulletinBoard.Status status : BulletinBoard.Status.values()) {
            keys.addAll(Set.of("board.status." + status, "board.ballot." + status, "board.ballot." + status + ".text"));
        }
        Stream.of("board.ballot.counted", "board.ballot.unopened", "board.ballot.void")
                .forEach(key -> keys.addAll(Set.of(key, key + ".text")));
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                KEY.matcher(Files.readString(source)).results().forEach(match -> keys.add(match.group(1)));
            }
        }

        Set<String> english = ResourceBundle.getBundle(BUNDLE, Locale.ENGLISH).keySet();
        assertThat(keys).contains("booth.cast").isSubsetOf(english);
        assertThat(ResourceBundle.getBundle(BUNDLE, Locale.SIMPLIFIED_CHINESE).keySet())
                .isEqualTo(english);
    }
}
