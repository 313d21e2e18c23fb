/** SD-JWT credentials, status lists, BBS credentials and endorsements. Knows nothing of cases. */
package org.chancery.features.attestations.token;
