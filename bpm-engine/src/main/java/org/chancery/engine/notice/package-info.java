/** What applicants are told of their cases. */
package org.chancery.engine.notice;
