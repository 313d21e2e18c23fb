/** The wallet, the checker, the signing panel and the OpenID4VC endpoints. */
package org.chancery.features.attestations.console;
