package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelXmlParser;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.Violation.Rule;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Checks the changes that concern all organisations: releases, repairs of cases, calendars and schema versions. Each needs
 * an {@code approve} line in the roster, and must do no more than that line says.
 */
record SharedChangeRules(OpenedRecord record, RowValidator rows, MemberRoster roster) {
    /** The events by which the owner of a case could skip or undo another organisation's step. */
    private static final Set<String> REPAIRS = Set.of("modified", "migrated", "moved", "edited", "restarted");
    /** Returns the numbers of the cases that the record repairs. */
    Set<String> check() throws InvalidRecordException {
        List<RowChangeSet.Entry> released = rows.changedRows(RowOwner.Type.RELEASE);
        if (!released.isEmpty()
                || record.has("deployed")
                || record.images("ACT_GE_BYTEARRAY").anyMatch(file -> file.value("DEPLOYMENT_ID_") != null)) {
            checkRelease(released);
        }
        for (RowChange operation : rows.changes("ACT_HI_OP_LOG")) {
            RowChange.Row row = operation.row();
            require(
                    !row.text("OPERATION_TYPE_").equals("Create")
                            || row.text("DEPLOYMENT_ID_").isEmpty()
                            || !row.text("PROC_INST_ID_").isEmpty()
                            || rows.changes("ACT_RE_DEPLOYMENT").stream()
                                    .anyMatch(own -> own.row().text("ID_").equals(row.text("DEPLOYMENT_ID_"))),
                    Rule.ROWS,
                    "it says who has made another release");
        }
        for (RowChangeSet.Entry entry : rows.changedRows(RowOwner.Type.APPROVED)) {
            RowChange.Row row = entry.after().orElseThrow();
            rows.requireApproved("entry " + row.text("REGISTER_") + " " + row.text("KEY_") + " " + row.text("VALUE_"));
        }
        Set<String> repaired = new HashSet<>();
        for (ParsedTransition event : record.transitions()) {
            require(
                    !event.type().equals(SideLedgerAnchor.TYPE) && !event.type().equals(SideLedgerService.ADDED),
                    Rule.SHARED_CHANGE,
                    "it adds a shard, or changes a side ledger");
            if (event.members().has("module") && isSchemaRecord()
                    || event.type().startsWith("schema-")) {
                checkSchemaChange(event);
            }
            require(!isSchemaRecord() || !event.members().has("modules"), Rule.SHARED_CHANGE, "it creates a schema");
            if (event.type().equals(ClusterMembership.CHANGE_TYPE)) {
                checkNodeChange(event);
            }
            require(
                    !event.type().equals("calendar-set")
                            || rows.changes("CH_REGISTER").stream()
                                    .anyMatch(entry ->
                                            entry.row().text("REGISTER_").equals("chancery.calendar")),
                    Rule.SHARED_CHANGE,
                    "it sets a calendar without its entry");
            if (REPAIRS.contains(event.type())) {
                String number = rows.caseNumber(event);
                if (!roster.approvals()
                        .contains("repair " + rows.find("CH_CASE", number).row().text("SERVICE_"))) {
                    // The roster is public, so it names the case by its pseudonym (I12).
                    rows.requireApproved("repair " + event.inherited("case"));
                }
                repaired.add(number);
            }
        }
        return repaired;
    }

    private boolean isSchemaRecord() {
        return record.header().path("kind").asString("").equals("schema");
    }

    /** An engine stops for good at a version that it does not know. */
    private void checkSchemaChange(ParsedTransition event) throws InvalidRecordException {
        RowChange entry = rows.find("CH_REGISTER", "chancery.schema", event.text("module") + "/" + event.text("to"));
        require(
                event.type().equals(ActiveSchemaVersion.CHANGED)
                        && isSchemaRecord()
                        && entry.isInsert()
                        && entry.after().map(row -> row.text("VALUE_")).equals(Optional.of(event.text("hash"))),
                Rule.SHARED_CHANGE,
                "it changes the schema without its entry");
    }

    /** The executor chooses the next group key, so it must not be the node that is to lose the present one. */
    private void checkNodeChange(ParsedTransition event) throws InvalidRecordException {
        MembershipChange change = new MembershipChange(
                Long.parseLong(event.text("list")),
                ParsedTransition.texts(event.members().path("changes")));
        if (change.upgrade().isEmpty()) {
            rows.requireApproved("nodes " + change.list() + " " + Sha256.base64Url(change.text()));
        }
        require(
                event.members().has(ClusterMembership.REPEATABLE_KEYS)
                        || !event.members().has("keys"),
                Rule.SHARED_CHANGE,
                "the nodes cannot check that they all receive the same key");
        String own = "(remove|renew) " + rows.executor().node() + "( .*)?";
        require(
                change.changes().stream().noneMatch(line -> line.matches(own)),
                Rule.AUTHORITY,
                "it replaces the key of the node that leads");
    }

    private void checkRelease(List<RowChangeSet.Entry> released) throws InvalidRecordException {
        List<RowChange> deployments = rows.changes("ACT_RE_DEPLOYMENT");
        require(
                deployments.size() == 1 && deployments.getFirst().isInsert(),
                Rule.SHARED_CHANGE,
                "it changes what a release has deployed");
        RowChange.Row deployment = deployments.getFirst().row();
        SortedMap<String, String> files = new TreeMap<>();
        Map<String, byte[]> contents = new HashMap<>();
        for (RowChange resource : rows.changes("ACT_GE_BYTEARRAY")) {
            RowChange.Row row = resource.row();
            if (row.get("DEPLOYMENT_ID_") != null) {
                require(
                        files.put(row.text("NAME_"), RecordDigests.hash((byte[]) row.get("BYTES_"))) == null,
                        Rule.ROWS,
                        "it deploys two files of one name");
                contents.put(row.text("NAME_"), (byte[]) row.get("BYTES_"));
            }
        }
        // The validator knows files from their images, even if the record deletes one again.
        require(
                record.images("ACT_GE_BYTEARRAY")
                        .filter(file -> file.value("DEPLOYMENT_ID_") != null && file.value("BYTES_") != null)
                        .allMatch(file -> files.containsValue(RecordDigests.hash((byte[]) file.value("BYTES_")))),
                Rule.ROWS,
                "it has a file that it does not deploy");
        String service = deployment.text("NAME_");
        rows.requireApproved("release " + service + " " + ModelFiles.hashListing(files));
        require(
                rows.executor().ownsService(service),
                Rule.AUTHORITY,
                "another organisation owns the service " + service);

        Set<List<String>> stated = new HashSet<>();
        for (ParsedTransition event : record.transitions()) {
            if (event.type().equals("deployed")) {
                require(
                        event.text("model").equals(files.get(event.text("resource"))),
                        Rule.ROWS,
                        "it states a file that it does not deploy");
                stated.add(List.of(
                        event.text("resource"), event.text("process") + event.text("decision"), event.text("version")));
            }
        }
        Set<String> processes = rows.changes("ACT_RE_PROCDEF").stream()
                .map(row -> row.row().text("KEY_"))
                .collect(Collectors.toSet());
        for (RowChangeSet.Entry entry : released) {
            RowChange change = entry.toChange();
            String table = entry.table.name();
            boolean fits = entry.table.indexOf("RESOURCE_NAME_") >= 0 || table.equals("ACT_GE_BYTEARRAY")
                    ? change.isInsert() && change.row().text("DEPLOYMENT_ID_").equals(deployment.text("ID_"))
                    : isDeclaredBy(entry, processes, files);
            boolean isStated = !table.matches("ACT_RE_PROCDEF|ACT_RE_DECISION_DEF")
                    || stated.remove(List.of(
                                    change.row().text("RESOURCE_NAME_"),
                                    change.row().text("KEY_"),
                                    Long.toString(change.row().number("VERSION_"))))
                            && defines(
                                    contents.get(change.row().text("RESOURCE_NAME_")),
                                    table.equals("ACT_RE_PROCDEF") ? "process" : "decision",
                                    change.row().text("KEY_"));
            require(fits && isStated, Rule.ROWS, "its row of " + table + " does not belong to the release");
        }
        require(
                stated.stream().allMatch(file -> file.get(1).isEmpty()),
                Rule.ROWS,
                "it states a model that it does not deploy");
    }

    /** The officers have approved files, so a key that none of them has must not replace another service's. */
    private static boolean defines(byte[] model, String element, String key) {
        try {
            NodeList found = ModelXmlParser.parse(model).getElementsByTagNameNS("*", element);
            return IntStream.range(0, found.getLength())
                    .anyMatch(position ->
                            ((Element) found.item(position)).getAttribute("id").equals(key));
        } catch (SAXException | IOException unreadable) {
            return false;
        }
    }

    /** A declaration's row has the name and the text of its file, and names the processes of its pack. */
    private static boolean isDeclaredBy(RowChangeSet.Entry entry, Set<String> processes, Map<String, String> files) {
        RowChange change = entry.toChange();
        List<String> owners = Stream.of("PROCESSES_", "PROCESS_", "PROC_DEF_KEY_")
                .filter(column -> entry.table.indexOf(column) >= 0)
                .toList();
        if (owners.isEmpty() && !change.isInsert() || !hasItsFile(entry, files)) {
            return false;
        }
        for (String column : owners) {
            if (!(change.before().stream()
                            .allMatch(row -> processes.contains(row.text(column).split(" ")[0]))
                    && change.after().stream()
                            .allMatch(row -> processes.containsAll(
                                    List.of(row.text(column).split(" ")))))) {
                return false;
            }
        }
        return Stream.of("FILE_", "DMN_")
                .filter(column -> entry.table.indexOf(column) >= 0 && (change.isInsert() || change.updates(column)))
                .map(column -> change.row().text(column))
                .allMatch(text -> text.isEmpty() || files.containsValue(ModelFiles.hash(text)));
    }

    private static boolean hasItsFile(RowChangeSet.Entry entry, Map<String, String> files) {
        RowChange change = entry.toChange();
        boolean hasText = entry.table.indexOf("FILE_") >= 0;
        boolean isNamed =
                entry.table.name().startsWith("CH_") && entry.table.keyColumns().matches("(NAME_|ID_|BOOK_).*");
        return !isNamed
                || !change.isInsert() && !(hasText && change.updates("FILE_"))
                || files.entrySet().stream()
                        .filter(file -> (file.getKey() + ".").startsWith(entry.key[0] + "."))
                        .anyMatch(file -> !hasText
                                || file.getValue()
                                        .equals(ModelFiles.hash(change.row().text("FILE_"))));
    }
}
