package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.Papers;

/** Routes documents, comments and drafts to their shard, and merges mentions. */
public record RoutedPapers(RunningShards shards) implements Papers {

    @Override
    public Optional<Draft> draft(Actor actor, String taskId) {
        return shards.ofId(taskId).workplace().papers().draft(actor, taskId);
    }

    @Override
    public void saveDraft(Actor actor, String taskId, Map<String, Object> values) {
        shards.ofId(taskId).workplace().papers().saveDraft(actor, taskId, values);
    }

    @Override
    public Folder folder(Actor actor, String caseNumber) {
        return of(caseNumber).folder(actor, caseNumber);
    }

    @Override
    public DocumentRules rules() {
        return shards.main().workplace().papers().rules();
    }

    @Override
    public String attachAbout(Actor actor, String caseNumber, String name, byte[] content, Set<String> about) {
        return about.isEmpty() // the older command also works during a rolling upgrade
                ? of(caseNumber).attach(actor, caseNumber, name, content)
                : of(caseNumber).attachAbout(actor, caseNumber, name, content, about);
    }

    @Override
    public Content content(Actor actor, String caseNumber, String documentId) {
        return of(caseNumber).content(actor, caseNumber, documentId);
    }

    @Override
    public void withdrawDocument(Actor actor, String caseNumber, String documentId) {
        of(caseNumber).withdrawDocument(actor, caseNumber, documentId);
    }

    @Override
    public String commentAbout(Actor actor, String caseNumber, String text, List<Actor> mentioned, Set<String> about) {
        return about.isEmpty() // the older command also works during a rolling upgrade
                ? of(caseNumber).comment(actor, caseNumber, text, mentioned)
                : of(caseNumber).commentAbout(actor, caseNumber, text, mentioned, about);
    }

    @Override
    public void withdrawComment(Actor actor, String caseNumber, String commentId) {
        of(caseNumber).withdrawComment(actor, caseNumber, commentId);
    }

    @Override
    public List<Mention> mentions(Actor actor) {
        return shards.engines().stream()
                .flatMap(shard -> shard.workplace().papers().mentions(actor).stream())
                .sorted(UNREAD_FIRST)
                .limit(MOST)
                .toList();
    }

    @Override
    public int unreadMentions(Actor actor) {
        return shards.engines().stream()
                .mapToInt(shard -> shard.workplace().papers().unreadMentions(actor))
                .sum();
    }

    @Override
    public void readMentions(Actor actor, String caseNumber) {
        of(caseNumber).readMentions(actor, caseNumber);
    }

    @Override
    public void setInternalStatus(Actor actor, String caseNumber, InternalStatus status) {
        of(caseNumber).setInternalStatus(actor, caseNumber, status);
    }

    private Papers of(String caseNumber) {
        return shards.ofCase(caseNumber).workplace().papers();
    }
}
