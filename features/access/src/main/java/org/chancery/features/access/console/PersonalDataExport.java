package org.chancery.features.access.console;

import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.access.ConsentService.Consent;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;
import org.chancery.features.registers.RegisterService.OwnEntry;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the server adds to a citizen's export. Their browser adds the vault. Cases and files are read one at a time
 * while the export is written, so it can be written only once.
 */
record PersonalDataExport(
        String username,
        UserAccount.Profile profile,
        Iterator<Case> cases,
        Iterator<IssuedDocument> certificates,
        List<OwnEntry> registers,
        List<Consent> consents,
        List<TrackerEntry> tracker) {

    record Case(CaseService.Summary summary, List<CaseService.Field> fields, Iterator<Attachment> attachments) {}

    record Attachment(String name, Instant added, byte[] content) {}

    /** Ignores any staff role of the user, which would add other people's cases. */
    static PersonalDataExport collect(AccessScreenContext context, Actor user) {
        Actor citizen = new Actor(user.personId(), user.organisation(), Set.of(Actor.Role.APPLICANT), Set.of());
        Engine engine = context.engine();
        IssuedDocumentService issued = engine.service(IssuedDocumentService.class);
        UserAccount account = engine.service(AccountService.class)
                .findByPersonId(user.personId())
                .orElseThrow();
        return new PersonalDataExport(
                account.username(),
                account.profile(),
                readPages(offset -> engine.cases().list(citizen, "", offset, CaseService.MAX_RESULTS))
                        .map(summary -> readCase(engine, citizen, summary))
                        .iterator(),
                readPages(offset -> issued.listOwn(citizen, offset, CaseService.MAX_RESULTS))
                        .map(own -> issued.get(citizen, own.document().code()))
                        .iterator(),
                context.registers().listOwn(citizen),
                context.consents().list(citizen),
                context.tracker().listAll(citizen));
    }

    private static <T> Stream<T> readPages(IntFunction<List<T>> pageAt) {
        List<T> all = new ArrayList<>();
        List<T> page;
        do {
            page = pageAt.apply(all.size());
        } while (all.addAll(page));
        return all.stream();
    }

    private static Case readCase(Engine engine, Actor citizen, CaseService.Summary summary) {
        DocumentService documents = engine.service(DocumentService.class);
        String number = summary.number();
        Iterator<Attachment> attachments = documents.documentSet(citizen, number).documents().stream()
                .filter(document -> document.state() == DocumentService.State.SHOWN)
                .map(document -> new Attachment(
                        document.name(),
                        document.at(),
                        documents.content(citizen, number, document.id()).bytes()))
                .iterator();
        return new Case(summary, engine.cases().view(citizen, number).fields(), attachments);
    }

    /** After a failure the JSON is left unclosed, so that nobody takes it for a complete export. */
    void writeTo(OutputStream out) {
        JsonMapper.shared()
                .writer()
                .without(StreamWriteFeature.AUTO_CLOSE_CONTENT)
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .writeValue(out, this);
    }
}
