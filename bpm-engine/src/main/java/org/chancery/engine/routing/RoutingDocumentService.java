package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.DocumentPolicy;
import org.chancery.engine.DocumentService;

/** Routes documents, comments and drafts to their shard, and merges mentions. */
public record RoutingDocumentService(DefaultShardRegistry shards) implements DocumentService {

    @Override
    public Optional<Draft> findDraft(Actor actor, String taskId) {
        return shards.engineForId(taskId).backOffice().documents().findDraft(actor, taskId);
    }

    @Override
    public void saveDraft(Actor actor, String taskId, Map<String, Object> values) {
        shards.engineForId(taskId).backOffice().documents().saveDraft(actor, taskId, values);
    }

    @Override
    public DocumentSet documentSet(Actor actor, String caseNumber) {
        return forCase(caseNumber).documentSet(actor, caseNumber);
    }

    @Override
    public DocumentPolicy policy() {
        return shards.main().backOffice().documents().policy();
    }

    @Override
    public String attachAbout(Actor actor, String caseNumber, String name, byte[] content, Set<String> about) {
        return about.isEmpty() // the older command also works during a rolling upgrade
                ? forCase(caseNumber).attach(actor, caseNumber, name, content)
                : forCase(caseNumber).attachAbout(actor, caseNumber, name, content, about);
    }

    @Override
    public Content content(Actor actor, String caseNumber, String documentId) {
        return forCase(caseNumber).content(actor, caseNumber, documentId);
    }

    @Override
    public void withdrawDocument(Actor actor, String caseNumber, String documentId) {
        forCase(caseNumber).withdrawDocument(actor, caseNumber, documentId);
    }

    @Override
    public String commentAbout(Actor actor, String caseNumber, String text, List<Actor> mentioned, Set<String> about) {
        return about.isEmpty() // the older command also works during a rolling upgrade
                ? forCase(caseNumber).comment(actor, caseNumber, text, mentioned)
                : forCase(caseNumber).commentAbout(actor, caseNumber, text, mentioned, about);
    }

    @Override
    public void withdrawComment(Actor actor, String caseNumber, String commentId) {
        forCase(caseNumber).withdrawComment(actor, caseNumber, commentId);
    }

    @Override
    public List<Mention> mentions(Actor actor) {
        return shards.engines().stream()
                .flatMap(shard -> shard.backOffice().documents().mentions(actor).stream())
                .sorted(UNREAD_FIRST)
                .limit(MAX_MENTIONS)
                .toList();
    }

    @Override
    public int unreadMentions(Actor actor) {
        return shards.engines().stream()
                .mapToInt(shard -> shard.backOffice().documents().unreadMentions(actor))
                .sum();
    }

    @Override
    public void markMentionsRead(Actor actor, String caseNumber) {
        forCase(caseNumber).markMentionsRead(actor, caseNumber);
    }

    @Override
    public void setInternalStatus(Actor actor, String caseNumber, InternalStatus status) {
        forCase(caseNumber).setInternalStatus(actor, caseNumber, status);
    }

    private DocumentService forCase(String caseNumber) {
        return shards.engineForCase(caseNumber).backOffice().documents();
    }
}
