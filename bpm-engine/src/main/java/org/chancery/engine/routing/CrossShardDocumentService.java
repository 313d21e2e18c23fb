package org.chancery.engine.routing;

import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.DocumentService;

/** Merges the mentions of all shards. */
public interface CrossShardDocumentService extends DocumentService, CrossShardService {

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
