/**
 * Exactly-once messages between cases, within or across shards (ADR 0028). Delivery takes three records; after a
 * failure, the new leader resumes from the last one:
 *
 * <ol>
 *   <li>{@code message-sent}, in the sender's transaction, which adds the message to its shard's outbox;
 *   <li>{@code message-received}, which cites the first record, advances the recipient and adds the message to its
 *       shard's inbox; or {@code message-refused} if the case does not exist or has ended;
 *   <li>{@code message-delivered} or {@code message-returned} at the sender, which cites the second record and clears
 *       the outbox entry.
 * </ol>
 * A message from {@code ${openCase}} takes the same steps, but its second record starts the recipient.
 *
 * <p>No extra network calls are needed: each shard's leader reads the other shard from its local replica.
 */
package org.chancery.engine.message;
