package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService;

/** Merges the mentions of all shards. */
public interface CrossShardDocumentService extends DocumentService, CoreCrossShardService {

    @Override
    default List<Mention> mentions(Actor actor) {
        return shards().engines().stream()
                .flatMap(shard -> shard.documents().mentions(actor).stream())
                .sorted(UNREAD_FIRST)
                .limit(MAX_MENTIONS)
                .toList();
    }

    @Override
    default int unreadMentions(Actor actor) {
        return shards().engines().stream()
                .mapToInt(shard -> shard.documents().unreadMentions(actor))
                .sum();
    }
}
