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
 * Stores the notification channels of applicants in {@code CH_CONTACT}. The address is a hidden personal field of one
 * of the applicant's cases, so it is encrypted with their subject key and covered by erasure. The latest {@link Offer}
 * is stored the same way, without a row in this table.
 */
record ContactTable(Connection connection) {

    private static final String OFFERED = "-offered";

    private record Kept(String channel, String language, String caseNumber) {}

    List<String> channels(String applicant) {
        return kept(applicant).stream().map(Kept::channel).toList();
    }

    /** Returns the contacts that can be decrypted; none after the applicant is erased. */
    List<Contact> of(String applicant, PersonKeys keys) {
        return kept(applicant).stream()
                .flatMap(kept -> opened(kept.caseNumber(), field(kept.channel()), keys)
                        .map(address -> new Contact(kept.channel(), address, kept.language()))
                        .stream())
                .toList();
    }

    /** @param file the applicant's oldest case */
    Optional<Offer> offer(CaseFile file, String channel, PersonKeys keys) {
        return opened(file.number(), field(channel + OFFERED), keys).map(written -> Offer.read(channel, written));
    }

    void put(CaseFile file, Offer offer, PersonKeys keys) {
        seal(file, field(offer.contact().channel() + OFFERED), offer.written(), keys);
    }

    /** @param file a case of the applicant, whose subject key must exist */
    void put(CaseFile file, Contact contact, PersonKeys keys) {
        seal(file, field(contact.channel()), contact.address(), keys);
        Object[] values = {contact.language(), file.number(), file.applicant(), contact.channel()};
        String update = "update CH_CONTACT set LANGUAGE_ = ?, CASE_NUMBER_ = ? where APPLICANT_ = ? and CHANNEL_ = ?";
        if (Sql.change(connection, update, values) == 0) {
            Sql.change(
                    connection,
                    "insert into CH_CONTACT (LANGUAGE_, CASE_NUMBER_, APPLICANT_, CHANNEL_) values (?, ?, ?, ?)",
                    values);
        }
    }

    /**
     * Removes a contact. The encrypted address stays readable, as in the ledger, until its key is erased.
     *
     * @return {@code false} if there was none
     */
    boolean remove(String applicant, String channel) {
        String delete = "delete from CH_CONTACT where APPLICANT_ = ? and CHANNEL_ = ?";
        return Sql.change(connection, delete, applicant, channel) > 0;
    }

    private Optional<String> opened(String caseNumber, String field, PersonKeys keys) {
        return Optional.ofNullable(
                        new FieldTable(connection, keys).of(caseNumber).get(field))
                .flatMap(FieldTable.Opened::value);
    }

    private void seal(CaseFile file, String field, String value, PersonKeys keys) {
        String applicant = file.applicant();
        byte[] key = new CaseKeys(keys).held(List.of(applicant)).get(applicant);
        new FieldTable(connection, keys).put(file.number(), field, applicant, key, value);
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
