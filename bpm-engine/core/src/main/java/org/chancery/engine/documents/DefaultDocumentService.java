package org.chancery.engine.documents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/** Manages the documents, comments, form drafts and internal statuses of cases. */
public final class DefaultDocumentService implements DocumentService {

    private final TransactionRunner transactions;
    private final DisclosureGate disclosures;
    private final DocumentContext context;
    private final CaseHistoryService history;
    private final TaskDraftStore drafts;
    private final CaseDocumentStore documents;
    private final CommentStore comments;
    private final InternalStatusStore statuses;

    /** @param privatePartReader decrypts a leaf's private part */
    public DefaultDocumentService(
            EngineConfig config,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> privatePartReader,
            SubjectKeyStore keys,
            TransactionRunner transactions,
            DefaultModelService models,
            CaseAccessPolicy rights,
            DefaultUserTaskService tasks,
            CaseHistoryService history,
            DisclosureGate disclosures) {
        this.disclosures = disclosures;
        this.transactions = transactions;
        this.history = history;
        this.context = new DocumentContext(transactions, rights, keys, models, config.clock());
        DocumentPolicy rules = config.documents();
        WriteRateLimiter draftLimiter =
                new WriteRateLimiter(config.clock(), rules.quota().draftsPerHour(), "document.rate-limited");
        WriteRateLimiter commentLimiter =
                new WriteRateLimiter(config.clock(), rules.quota().commentsPerHour(), "document.rate-limited");
        this.drafts = new TaskDraftStore(context, tasks, models.files(), draftLimiter);
        DocumentAccessPolicy access = new DocumentAccessPolicy(tasks, models.files());
        this.documents = new CaseDocumentStore(
                context,
                access,
                new DocumentChecklistReader(context, access, history),
                new DocumentContentStore(context, ledger, privatePartReader),
                new UploadValidator(rules),
                new UploadQuotaChecker(rules, config.clock()));
        this.comments = new CommentStore(context, commentLimiter);
        this.statuses = new InternalStatusStore(context, commentLimiter);
    }

    /** Returns a service for application drafts, which count against the same quota as those of tasks. */
    public DefaultApplicationDraftService applicationDrafts() {
        return new DefaultApplicationDraftService(context, drafts.rateLimiter());
    }

    /** Returns a service for the standard actions, whose texts count against the same quota as comments. */
    public DefaultStandardActionService standardActions(
            DefaultUserTaskService tasks,
            FormInputValidator input,
            AssurancePolicy assurance,
            Optional<BusinessCalendar> calendar) {
        return new DefaultStandardActionService(
                context, comments, new AnswerCorrector(context, input, assurance, history), tasks, calendar);
    }

    /** Copies the applicant's documents into another of their cases, as far as it accepts them. Safe to repeat. */
    public void copyApplicantDocuments(String from, String to) {
        documents.copyApplicantDocuments(from, to, disclosures);
    }

    @Override
    public Optional<Draft> findDraft(Actor actor, String taskId) {
        return drafts.find(actor, taskId);
    }

    @Override
    public void saveDraft(Actor actor, String taskId, Map<String, Object> values) {
        drafts.save(actor, taskId, values);
    }

    @Override
    public DocumentSet documentSet(Actor actor, String caseNumber) {
        return disclosures.disclose(session -> transactions.run(connection -> {
            CaseViewer viewer = context.requireViewer(connection, actor, caseNumber);
            Optional<InternalNotes> internal = viewer.staff()
                    ? Optional.of(
                            new InternalNotes(statuses.get(connection, viewer), comments.list(connection, viewer)))
                    : Optional.empty();
            DataSubjectResolver parties = context.parties(connection, viewer);
            List<Document> listed = documents.list(connection, viewer, parties, session);
            return new DocumentSet(
                    listed,
                    CaseDocumentStore.canAttach(viewer),
                    internal,
                    parties.selectable(),
                    documents.checklist().read(connection, viewer, listed));
        }));
    }

    @Override
    public DocumentPolicy policy() {
        return documents.validator().rules();
    }

    @Override
    public String attachFor(
            Actor actor, String caseNumber, String field, String name, byte[] content, Set<String> about) {
        return documents.attach(actor, caseNumber, field, name, content, about);
    }

    @Override
    public Content content(Actor actor, String caseNumber, String documentId) {
        return disclosures.disclose(session -> documents.content(actor, caseNumber, documentId, session));
    }

    @Override
    public void withdrawDocument(Actor actor, String caseNumber, String documentId) {
        documents.withdraw(actor, caseNumber, documentId);
    }

    @Override
    public String commentAbout(Actor actor, String caseNumber, String text, List<Actor> mentioned, Set<String> about) {
        return comments.add(actor, caseNumber, text, mentioned, about);
    }

    @Override
    public void withdrawComment(Actor actor, String caseNumber, String commentId) {
        comments.withdraw(actor, caseNumber, commentId);
    }

    @Override
    public List<Mention> mentions(Actor actor) {
        return transactions.run(connection -> Stream.of(true, false)
                .flatMap(unread -> comments.findMentions(connection, actor, unread).stream())
                .limit(MAX_MENTIONS)
                .toList());
    }

    @Override
    public int unreadMentions(Actor actor) {
        return transactions
                .run(connection -> comments.findMentionedCases(connection, actor, true))
                .size();
    }

    @Override
    public void markMentionsRead(Actor actor, String caseNumber) {
        comments.markMentionsRead(actor, caseNumber);
    }

    @Override
    public void setInternalStatus(Actor actor, String caseNumber, InternalStatus status) {
        statuses.set(actor, caseNumber, status);
    }
}
