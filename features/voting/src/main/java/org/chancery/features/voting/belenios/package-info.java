/**
 * The Belenios voting protocol with a homomorphic tally. Section numbers refer to the specification that comes with
 * Belenios 2.0; {@code docs/explanation/voting.md} lists the later fixes that are included.
 *
 * <p>Records are the protocol's JSON messages. They are untrusted until their {@code verify} method has returned, and
 * every check throws {@link org.chancery.features.voting.belenios.ProtocolException}. Arithmetic is not constant-time:
 * real voters and trustees use their secrets only in their own browsers.
 */
package org.chancery.features.voting.belenios;
