package org.chancery.engine.notice;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Notices;
import org.chancery.engine.Notices.Contact;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.ledger.PersonKeys;

/**
 * The table {@code CH_CONTACT}: through which channels an applicant is reached. The address itself is a personal field of
 * one of their cases that no form shows. So it is sealed under their key, and whoever erases finds them in that case.
 */
record ContactTable(Connection connection) {

    private record Kept(String channel, String language, String caseNumber) {}

    List<String> channels(String applicant) {
        return kept(applicant).stream().map(Kept::channel).toList();
    }

    /** Those that can be read: none once the applicant is erased. */
    List<Contact> of(String applicant, PersonKeys keys) {
        return kept(applicant).stream()
                .flatMap(kept -> Optional.ofNullable(
                        new FieldTable(connection, keys).of(kept.caseNumber()).get(field(kept.channel())))
                        .flatMap(FieldTable.Opened::value)
                        .map(address -> new Contact(kept.channel(), address, kept.language()))
                        .stream())
                .toList();
    }

    /** @param file of the applicant, whose key was made */
    void put(CaseFile file, Contact contact, PersonKeys keys) {
        String applicant = file.applicant();
        byte[] key = new CaseKeys(keys).held(List.of(applicant)).get(applicant);
        new FieldTable(connection, keys)
                .put(file.number(), field(contact.channel()), applicant, key, contact.address());
        Object[] values = {contact.language(), file.number(), applicant, contact.channel()};
        String update = "update CH_CONTACT set LANGUAGE_ = ?, CASE_NUMBER_ = ? where APPLICANT_ = ? and CHANNEL_ = ?";
        if (Sql.change(connection, update, values) == 0) {
            Sql.change(
                    connection,
                    "insert into CH_CONTACT (LANGUAGE_, CASE_NUMBER_, APPLICANT_, CHANNEL_) values (?, ?, ?, ?)",
                    values);
        }
    }

    /**
     * The sealed field stays, as it does in the ledger, until its key is erased.
     *
     * @return false if there was none
     */
    boolean remove(String applicant, String channel) {
        String delete = "delete from CH_CONTACT where APPLICANT_ = ? and CHANNEL_ = ?";
        return Sql.change(connection, delete, applicant, channel) > 0;
    }

    private List<Kept> kept(String applicant) {
        return Sql.ask(
                connection,
                "select CHANNEL_, LANGUAGE_, CASE_NUMBER_ from CH_CONTACT where APPLICANT_ = ? order by CHANNEL_",
                row -> new Kept(row.getString(1), row.getString(2), row.getString(3)),
                applicant);
    }

    private static String field(String channel) {
        return channel + Notices.ADDRESS_FIELD;
    }
}
