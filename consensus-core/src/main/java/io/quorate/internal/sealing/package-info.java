/**
 * Authenticates and encrypts the frames of a transport. It knows no socket; a transport
 * carries its frames.
 * <pre>
 *   Initiator                                             Responder
 *      HELLO   e, es, s, ss, address for the answer  ──►
 *              ◄──  e, ee, se, numbers for the TCP link   ANSWER
 *      SEALED  empty: the new keys work              ──►  replaces the old keys
 *      SEALED  ...                                   ◄─►
 * </pre>
 * The handshake is {@code Noise_IK_25519_AESGCM_SHA256} (noiseprotocol.org, revision 34). Anybody
 * can play a recorded HELLO again, so it carries no request and replaces nothing: only a frame
 * under the new keys proves that the initiator is there. Handshakes are computed on threads of
 * their own. {@code FrameCipher} alone seals and opens frames. Unlike Noise's
 * own messages, these may be longer than 65,535 bytes.
 */
package io.quorate.internal.sealing;
