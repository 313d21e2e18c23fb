package org.chancery.twin.work;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.TextHash;
import org.chancery.twin.Evidence;
import org.chancery.twin.Exhibit;
import org.chancery.twin.Mirror;

/**
 * Resolves the documents that a case references by hash, for users who may read the case.
 *
 * @param mirror the unfiltered read model
 */
public record Exhibits(Engine engine, Mirror mirror) {

    /** Ids contain neither quotes nor whitespace. */
    private static final Pattern BETWEEN_IDS = Pattern.compile("[\"\\s]");

    /** See {@link org.chancery.twin.Twin#exhibits}. */
    public List<Exhibit> of(Actor reader, String caseNumber) {
        List<Exhibit> all = Stream.concat(
                        named(caseNumber, "evidence", Exhibit.Kind.EVIDENCE, Evidence.SHELF),
                        named(caseNumber, "ordersHash", Exhibit.Kind.ORDERS, Orders.SHELF))
                .toList();
        if (!all.isEmpty()) {
            engine.cases().view(reader, caseNumber); // throws if the user may not read the case
        }
        return all;
    }

    private Stream<Exhibit> named(String caseNumber, String variable, Exhibit.Kind kind, String shelf) {
        return engine.controlRoom().dispatch().values(caseNumber, variable).stream()
                .map(hash -> new Exhibit(kind, hash.text(), hash.since(), text(shelf, hash.text())));
    }

    /** Returns the whole text or nothing, since a redacted text would not match its hash. */
    private Optional<String> text(String shelf, String hash) {
        return mirror.kept(shelf, hash)
                .filter(text -> TextHash.of(text).equals(hash))
                .filter(text -> BETWEEN_IDS.splitAsStream(text).noneMatch(mirror::isPersonal));
    }
}
