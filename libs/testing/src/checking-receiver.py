"""An SMTP server that judges messages as a large provider does, with programs that the cluster does not use.

Arguments: the address to listen on, the name server as ADDRESS:PORT, and the file that gets a JSON line per message.
"""
import asyncio
import json
import sys
import tempfile
from email import message_from_bytes, policy

import authheaders.findpsl
import dkim
import dns.resolver
import spf
from aiosmtpd.smtp import SMTP
from authres import DKIMAuthenticationResult, SPFAuthenticationResult

address, name_server, log = sys.argv[1:]
resolver = dns.resolver.default_resolver = dns.resolver.Resolver(configure=False)
resolver.nameservers, resolver.port = [name_server.split(':')[0]], int(name_server.split(':')[1])

# The Public Suffix List lacks `example`, so all domains of a test would count as one organisation.
suffixes = tempfile.TemporaryFile('w', buffering=1)
suffixes.write('example\n')
authheaders.findpsl.location = f'/proc/self/fd/{suffixes.fileno()}'
assert authheaders.get_org_domain('www.shop.example') == 'shop.example'


def list_signers(content):
    count = len(message_from_bytes(content).get_all('DKIM-Signature', []))
    for index in range(count):
        verifier = dkim.DKIM(content)
        try:
            if verifier.verify(idx=index):
                yield verifier.selector.decode(), verifier.domain.decode()
        except dkim.DKIMException:
            pass


def judge(client, helo, sender, content):
    identity = sender or f'postmaster@{helo}'
    by_spf = SPFAuthenticationResult(result=spf.check2(client, identity, helo)[0], smtp_mailfrom=identity)
    signers = list(list_signers(content))
    by_dkim = [DKIMAuthenticationResult(result='pass', header_d=domain) for _, domain in signers]
    by_dmarc = [authheaders.check_dmarc(content, None, one).result for one in by_dkim]
    by_dmarc.append(authheaders.check_dmarc(content, by_spf, None).result)
    headers = message_from_bytes(content, policy=policy.default)
    return {
        'sender': sender,
        'from': str(headers['From']),
        'replyTo': str(headers.get('Reply-To', '')),
        'spf': by_spf.result,
        'signers': [f'{selector}@{domain}' for selector, domain in signers],
        'dmarc': 'pass' if 'pass' in by_dmarc else by_dmarc[-1],
        'arc': (dkim.arc_verify(content)[0] or b'fail').decode(),
        'text': content.decode(errors='replace'),
    }


class Handler:
    async def handle_RCPT(self, server, session, envelope, recipient, options):
        if recipient.startswith('unknown'):
            return '550 5.1.1 No such user'
        envelope.rcpt_tos.append(recipient)
        return '250 OK'

    async def handle_DATA(self, server, session, envelope):
        sender = '' if envelope.mail_from == '<>' else envelope.mail_from
        verdict = judge(session.peer[0], session.host_name, sender, envelope.original_content)
        with open(log, 'a') as file:
            file.write(json.dumps({**verdict, 'recipients': envelope.rcpt_tos}) + '\n')
        return '250 OK'


async def serve():
    server = await asyncio.get_running_loop().create_server(lambda: SMTP(Handler(), hostname='receiver'), address, 25)
    await server.serve_forever()


asyncio.run(serve())
