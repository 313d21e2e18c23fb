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

/** Hands a case's readers what it carries by hash. @param mirror the whole one */
public record Exhibits(Engine engine, Mirror mirror) {

    /** No id holds either. */
    private static final Pattern BETWEEN_IDS = Pattern.compile("[\"\\s]");

    /** See {@link org.chancery.twin.Twin#exhibits}. */
    public List<Exhibit> of(Actor reader, String caseNumber) {
        List<Exhibit> all = Stream.concat(
                        named(caseNumber, "evidence", Exhibit.Kind.EVIDENCE, Evidence.SHELF),
                        named(caseNumber, "ordersHash", Exhibit.Kind.ORDERS, Orders.SHELF))
                .toList();
        if (!all.isEmpty()) {
            engine.cases().view(reader, caseNumber); // refuses who may not read it
        }
        return all;
    }

    private Stream<Exhibit> named(String caseNumber, String variable, Exhibit.Kind kind, String shelf) {
        return engine.controlRoom().dispatch().values(caseNumber, variable).stream()
                .map(hash -> new Exhibit(kind, hash.text(), hash.since(), text(shelf, hash.text())));
    }

    /** Whole or not at all: a part would have another hash. */
    private Optional<String> text(String shelf, String hash) {
        return mirror.kept(shelf, hash)
                .filter(text -> TextHash.of(text).equals(hash))
                .filter(text -> BETWEEN_IDS.splitAsStream(text).noneMatch(mirror::isPersonal));
    }
}
