package org.chancery.engine.draft;

import java.sql.Connection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService.Revision;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses draft revisions within one transaction. Each stores only the files that it changed. */
public record DraftRevisionRepository(Connection connection) {

    public ModelFiles files(ModelRevisionRef.DraftRevision revision) {
        requireExists(revision);
        SortedMap<String, String> files = new TreeMap<>();
        Jdbc.query(
                        connection,
                        "select FILE_, HASH_ from CH_MODEL_CHANGE where DRAFT_ = ? and NUMBER_ <= ? order by NUMBER_",
                        row -> Map.entry(row.getString(1), Optional.ofNullable(row.getString(2))),
                        revision.draft(),
                        (long) revision.revision())
                .forEach(change -> files.compute(
                        change.getKey(), (file, before) -> change.getValue().orElse(null)));
        ModelTextRepository texts = new ModelTextRepository(connection);
        files.replaceAll((file, hash) -> texts.get(hash));
        return new ModelFiles(files);
    }

    /** Returns the draft's revisions, newest first. */
    public List<Revision> findAll(String draft) {
        Map<Integer, List<String>> changed = Jdbc.query(
                        connection,
                        "select NUMBER_, FILE_ from CH_MODEL_CHANGE where DRAFT_ = ?",
                        row -> Map.entry(row.getInt(1), row.getString(2)),
                        draft)
                .stream()
                .sorted(Map.Entry.comparingByValue())
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, HashMap::new, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return Jdbc.query(
                connection,
                "select * from CH_MODEL_REVISION where DRAFT_ = ? order by NUMBER_ desc",
                row -> new Revision(
                        row.getInt("NUMBER_"),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        row.getString("BY_"),
                        row.getString("NAME_"),
                        List.copyOf(changed.getOrDefault(row.getInt("NUMBER_"), List.of())),
                        Optional.ofNullable(row.getObject("RESTORED_", Integer.class))),
                draft);
    }

    /** @param files all files of the new revision */
    void insert(String draft, Revision revision, ModelFiles files) {
        long number = revision.number();
        Jdbc.update(
                connection,
                "insert into CH_MODEL_REVISION (DRAFT_, NUMBER_, AT_, BY_, NAME_, RESTORED_) values (?, ?, ?, ?, ?, ?)",
                draft,
                number,
                revision.at(),
                revision.by(),
                revision.name(),
                revision.restored().map(Integer::longValue));
        ModelTextRepository texts = new ModelTextRepository(connection);
        for (String file : revision.changed()) {
            Jdbc.update(
                    connection,
                    "insert into CH_MODEL_CHANGE (DRAFT_, NUMBER_, FILE_, HASH_) values (?, ?, ?, ?)",
                    draft,
                    number,
                    file,
                    Optional.ofNullable(files.texts().get(file)).map(texts::put));
        }
    }

    void setName(ModelRevisionRef.DraftRevision revision, String name) {
        requireExists(revision);
        Jdbc.update(
                connection,
                "update CH_MODEL_REVISION set NAME_ = ? where DRAFT_ = ? and NUMBER_ = ?",
                name,
                revision.draft(),
                (long) revision.revision());
    }

    /** Returns the names of the files that were added, changed or removed. */
    static List<String> changedFiles(ModelFiles before, ModelFiles after) {
        SortedSet<String> names =
                new TreeSet<>(before.with(after.texts()).texts().keySet());
        names.removeIf(name -> after.texts().containsKey(name)
                && after.texts().get(name).equals(before.texts().get(name)));
        return List.copyOf(names);
    }

    private void requireExists(ModelRevisionRef.DraftRevision revision) {
        if (!Jdbc.exists(
                connection,
                "select NUMBER_ from CH_MODEL_REVISION where DRAFT_ = ? and NUMBER_ = ?",
                revision.draft(),
                (long) revision.revision())) {
            throw new NotFound("draft", revision.text());
        }
    }
}
